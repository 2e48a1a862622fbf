for (const button of document.querySelectorAll(".code button")) {
  button.hidden = false;
  button.setAttribute("aria-live", "polite");
  button.addEventListener("click", async () => {
    const text = button.closest(".code").querySelector("pre");
    try {
      await navigator.clipboard.writeText(text.textContent + "\n");
    } catch { // a page from a disk may not use the clipboard: select the text, so that it can be copied by hand
      getSelection().selectAllChildren(text);
      if (!document.execCommand("copy")) return;
    }
    button.textContent = "Copied";
    setTimeout(() => { button.textContent = "Copy"; }, 2000);
  });
}
function openTarget() {
  const section = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  if (section) { section.open = true; section.scrollIntoView(); }
}
addEventListener("hashchange", openTarget);
openTarget();

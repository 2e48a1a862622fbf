// Lets the search take whole questions. Zensical finds only sections with every word of a query, so the query is
// reduced to the words that the best section has before the search worker gets it.
(() => {
  const [INDEX, QUERY] = [0, 2]; // types of the worker's messages
  const FILLER = new Set(
    `a about against an and any are at be can could do does for from get how i if in into is it make me my need of on
    or our should that the there this to use want we what when where which why will with work would you your`.split(/\s+/),
  );
  const wordsOf = (text) => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const stem = (word) => word.replace(/(?<=.{4})(ing|ed|es|(?<!s)s)$|(?<=^...)s$/, ""); // words match as prefixes
  const searchable = (html) => ` ${wordsOf(html.replace(/<[^>]*>/g, " ")).join(" ")}`;

  /** Return the query's words that the best section has. Rare words and words in titles count more. */
  function keywords(query, sections) {
    const words = wordsOf(query).filter((word) => !FILLER.has(word)).map(stem);
    if (words.length < 2) return query.trim().includes(" ") ? (words[0] ?? query) : query;
    const has = (text, word) => text.includes(` ${word}`);
    const rarity = new Map(words.map((w) => [w, Math.log(sections.length / sections.filter((s) => has(s.text, w)).length)]));
    let best = { score: 0, found: [] };
    for (const { title, text } of sections) {
      const found = words.filter((word) => has(text, word));
      if (found.length === words.length) return words.join(" ");
      const score = found.reduce((sum, word) => sum + rarity.get(word) * (has(title, word) ? 2 : 1), 0);
      if (score > best.score) best = { score, found };
    }
    return best.found.join(" ") || query;
  }

  window.Worker = class extends window.Worker {
    postMessage({ type, data }) {
      if (type === INDEX) {
        this.sections = data.items.map(({ title, text }) => ({ title: searchable(title), text: searchable(`${title} ${text}`) }));
      } else if (type === QUERY) {
        data = { ...data, input: keywords(data.input, this.sections) };
      }
      super.postMessage({ type, data });
    }
  };
})();

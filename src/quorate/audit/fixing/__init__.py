"""Writing simulated fixes into the text of manifests: which of them hold together, and the smallest edits that make them."""

"""Write simulated fixes to manifests: which of them work together, and the smallest edits that apply them."""

"""An audit as a table, as data, and for other programs."""

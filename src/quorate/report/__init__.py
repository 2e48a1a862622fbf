"""One renderer for each output format, and the boundary that all output passes."""

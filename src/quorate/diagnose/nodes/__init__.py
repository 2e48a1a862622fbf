"""The nodes: their states and room, and why a pod gets none."""

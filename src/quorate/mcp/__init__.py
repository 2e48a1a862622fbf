"""`quorate mcp`: read-only tools for AI assistants, by the Model Context Protocol."""

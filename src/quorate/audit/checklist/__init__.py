"""The checklists before production, for production and in an incident. An item is ticked only by evidence."""

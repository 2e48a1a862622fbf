"""Backups and the tests of their restore, as checks, checklists and the inventory read them."""

"""Checks of PVCs, volumes and StorageClasses."""

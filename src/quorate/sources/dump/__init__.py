"""Dumps of a cluster: files, folders and archives."""

"""Manifests in files, folders, kustomizations and Helm charts."""

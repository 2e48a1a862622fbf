"""The files of the live page: HTML, CSS and ES modules, served as they are."""

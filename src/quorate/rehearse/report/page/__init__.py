"""The report as one HTML page that works offline: summary, drills with a picture of each, and fixes."""

"""The built-in alerting rules: one YAML file for each rule set."""

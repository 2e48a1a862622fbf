"""What all commands share: evidence, applications, findings and fixes."""

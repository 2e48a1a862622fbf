"""The report of a diagnosis: as a document, as data with its JSON schema, and the dialogue of --fix."""

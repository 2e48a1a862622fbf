"""Custom resources, as CustomResourceDefinitions declare them.

An `openAPIV3Schema` stays a plain dict; every function takes the subschema of the value at hand. CEL rules and types for
server-side apply are compiled from it and cached by the schema's JSON.

    version.py             the served definitions and their versions; strategy.py: what its writes and reads do differently
    decoding.py            request bodies: metadata by its type, unknown fields pruned, defaults
    object_validation.py   validation of objects: value_validation.py (OpenAPI), rules.py (CEL)
    crd_validation.py      validation of definitions: schema_validation.py for their schemas
"""

description: The recorded results of claims restore-test.
properties:
  items:
    description: By StatefulSet, the newest first.
    items:
      properties:
        object: {ref: object, description: The StatefulSet.}
        restoreTest: {ref: restoreTest, description: The result.}

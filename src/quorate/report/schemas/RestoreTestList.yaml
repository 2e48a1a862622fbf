description: The recorded results of quorate claims restore-test.
properties:
  items:
    description: By StatefulSet, the newest first.
    items:
      properties:
        object: {ref: object, description: The StatefulSet.}
        restoreTest: {ref: restoreTest, description: The result.}

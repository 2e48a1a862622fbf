software: cloud providers
phrases:
- kind: cloud-quota
  pattern: 'Quota ''{name}'' exceeded|quotaExceeded|QuotaExceeded|OperationNotAllowed.*quota'
  examples: ['googleapi: Error 403: Quota ''SSD_TOTAL_GB'' exceeded. Limit: 500.0 in region europe-west1.', 'Code="QuotaExceeded" Message="The maximum number of disks is reached"']
- kind: no-privilege
  pattern: 'Required ''{name}'' permission for|AuthorizationFailed|does not have authorization to perform action ''{name}''|PERMISSION_DENIED'
  examples: ['googleapi: Error 403: Required ''compute.disks.create'' permission for ''projects/shop/zones/b/disks/pvc-1'', forbidden', 'Code="AuthorizationFailed" Message="The client does not have authorization to perform action ''Microsoft.Compute/disks/write''"']

software: MinIO
servers: [minio]
phrases:
- kind: fixed-layout
  pattern: 'Number of drives specified: (?P<value>\d+) but the number of drives found in the \S+ drive''s format\.json: {expected}'
  advice: 'MinIO grows by a further pool of drives: a second list of hosts in its arguments, not more replicas of the first'
  examples: "ERROR Unable to initialize backend: /data drive is already being used in another erasure deployment. (Number of drives specified: 8 but the number of drives found in the 1st drive's format.json: 4)"
- kind: login-denied
  pattern: 'The Access Key Id you provided does not exist in our records|InvalidAccessKeyId'
  examples: 'An error occurred (InvalidAccessKeyId) when calling the PutObject operation: The Access Key Id you provided does not exist in our records.'
- kind: login-denied
  pattern: 'The request signature we calculated does not match the signature you provided|SignatureDoesNotMatch'
  examples: 'The request signature we calculated does not match the signature you provided. Check your key and signing method.'
- kind: missing-data
  pattern: 'NoSuchBucket|The specified bucket does not exist'
  examples: 'botocore.errorfactory.NoSuchBucket: An error occurred (NoSuchBucket) when calling the PutObject operation: The specified bucket does not exist'
- kind: disk-full
  pattern: 'XMinioStorageFull|Storage backend has reached its minimum free drive threshold'
  examples: 'Storage backend has reached its minimum free drive threshold. Please delete a few objects to proceed.'
- kind: no-leader
  pattern: '(?:Read|Write) (?:quorum|failed\. Insufficient number of drives online)'
  examples: 'Write failed. Insufficient number of drives online'
- kind: not-permitted
  pattern: 'Unable to (?:write to the backend|use the drive {file}: (?:drive|file) access denied)|(?:drive|file) access denied'
  examples: 'ERROR Unable to initialize backend: Unable to write to the backend. Please ensure MinIO binary has write permissions for the backend'
- kind: clock
  pattern: "RequestTimeTooSkewed|difference between the request time and the (?:server's|current) time is too large"
  examples: "The difference between the request time and the server's time is too large."
- kind: old-data
  pattern: 'Unknown backend type|Unsupported backend format found|Found backend type fs'
  examples: ['ERROR Unable to initialize backend: Unsupported backend format found', 'ERROR Unable to initialize backend: Unknown backend type. Found backend type fs, expected xl or xl-single']
- kind: invalid-setting
  pattern: 'Unable to validate credentials inherited from the shell environment'
  examples: 'ERROR Unable to validate credentials inherited from the shell environment: Invalid credentials'
- kind: not-a-member
  pattern: 'Expected \d+ (?:drives|disks)|has different deployment ID|has incorrect number of (?:drives|disks)'
  examples: '/data1 has incorrect number of drives'
- kind: no-disk
  pattern: '(?:Disk|Drive) `?{file}`? is (?:a root (?:disk|drive)|part of root (?:disk|drive))|(?:disk|drive) is part of root (?:disk|drive)|the same as the system root (?:disk|drive)'
  meaning: 'its folder for data is on the system disk of the node, which MinIO refuses as soon as it has several drives'
  advice: 'Give each pod a volume on a disk of its own. Where there is only one disk, as on minikube and kind, run a single MinIO with one drive'
  examples: ['Disk `/data` is a root disk. Please ensure the disk is mounted properly, refusing to use root disk.', 'Error: Drive /export is part of root drive, will not be used']
- kind: no-room
  pattern: '\b(?:disk|drive) path full\b'
  meaning: 'its volume has less free space than MinIO needs, which is about 1 GiB'
  advice: 'See df in the container. If the volume is nearly empty, it is just too small: give it a larger claim. Else enlarge it, or remove objects that nobody needs (mc rm, or a lifecycle rule)'
  risk: 'remove no files from the volume itself'
  examples: ['Error: disk path full', 'ERROR Unable to initialize backend: drive path full']
- kind: wrong-key
  pattern: 'Unable to initialize config system: Invalid credentials|Rotating credentials failed'
  meaning: 'its volume was set up with another user and password than it gets now'
  advice: 'Give it the old ones back, from an earlier version of its Secret or the values of the first installation, and change them with mc afterwards'
  examples: 'ERROR Unable to initialize server switching into safe-mode: Unable to initialize config system: Invalid credentials'
- kind: old-data
  pattern: 'Unable to initialize config system: invalid character'
  meaning: 'the configuration on its volume was written by another version, or with another password'
  advice: 'Run the version that wrote it, with the user and password of that time, and upgrade from there'
  examples: "ERROR Unable to initialize config system: invalid character '@' looking for beginning of value"
- kind: disk-full
  pattern: 'Storage reached its minimum free drive threshold'
  meaning: 'a drive of MinIO is full, so it takes no further objects'
  advice: 'Delete objects or old versions that nobody needs (mc rm --versions, a lifecycle rule), or add a pool of drives'
  risk: 'remove no files from the volumes themselves'
  examples: 'API: SYSTEM() Error: Storage reached its minimum free drive threshold. (*errors.errorString)'
- kind: no-leader
  pattern: 'Waiting for all other servers to be online to format the drives|Following servers are currently offline or unreachable'
  meaning: 'MinIO starts only when the other servers of its pool answer, too'
  advice: 'Look which of its pods do not run. All have to start at once (podManagementPolicy: Parallel), and find each other by name before they are ready: publishNotReadyAddresses: true in their headless Service'
  examples: ['Waiting for all other servers to be online to format the drives (elapses 30s)', 'Following servers are currently offline or unreachable [minio-1.minio-hl:9000]']
- kind: other-cluster
  pattern: 'should have same deployment ID|pools must have same deployment ID'
  meaning: 'the drives belong to different installations of MinIO'
  advice: 'Let each pool have the volumes with which it was set up. A new pool needs empty ones'
  risk: 'keep all volumes until you know which data counts'
  examples: 'ERROR Unable to initialize backend: all pools must have same deployment ID - expected 1a, got 2b for pool(2nd)'
- kind: invalid-setting
  pattern: 'access key length should be at least 3, and secret key length at least 8|MINIO_ROOT_USER length should be'
  meaning: 'the user or password of MinIO is too short'
  advice: 'Let the user have at least 3 characters, and the password at least 8'
  examples: 'Access key length should be at least 3, and secret key length at least 8 characters'
- kind: too-many-requests
  pattern: '(?:unwritable|unreadable|lock a resource|waiting to proceed with the request), please reduce your request rate'
  meaning: 'too few drives of MinIO answer in time to write or read this object, though the message speaks of requests'
  advice: 'See mc admin info for servers or drives that are offline, and bring them back. If all are there, the drives are too slow for the load'
  examples: 'Resource requested is unwritable, please reduce your request rate'
- kind: corrupt
  pattern: 'Detected unexpected drive ordering'
  meaning: 'a drive is mounted at the place of another one'
  advice: 'Give each pod and path the volume that it had before: claims may have been swapped when they were restored'
  examples: 'Detected unexpected drive ordering refusing to use the drive: expecting 1a, found 2b, refusing to use the drive'
- kind: harmless
  pattern: 'Detected default credentials|Detected Linux kernel version older|Your previous request to create the named bucket succeeded and you already own it|BucketAlreadyOwnedByYou|Host local has more than 0 drives of set|Standard parity is set to 0'
  examples: ["WARNING: Detected default credentials 'minioadmin:minioadmin', we recommend that you change these values", 'mc: <ERROR> Unable to make bucket `shop`. Your previous request to create the named bucket succeeded and you already own it.']
- kind: no-leader
  pattern: 'Storage resources are insufficient for the (?:read|write) operation|XMinioServerNotInitialized|Server not initialized(?: yet)?, please try again'
  over: 'All MinIO sub-systems initialized successfully|\d+ Online, 0 Offline'
  meaning: 'too few of its drives answer, so MinIO does not finish its start'
  advice: 'Look whether all its pods run, and reach each other on port 9000 by the names in their arguments. NetworkPolicies have to allow that, too'
  examples: ['Waiting for all MinIO sub-systems to be initialized.. possible cause (Unable to initialize config system: Storage resources are insufficient for the read operation .minio.sys/)', 'XMinioServerNotInitialized: Server not initialized, please try again.']
- kind: no-privilege
  pattern: '(?:get file|iter bucket|stat s3 object|check exists|upload\w*|get object|put object|list objects)[^"]{0,80}: Access ?Denied'
  meaning: 'the object store knows the key or role, but does not let it do this in the bucket'
  advice: 'Allow it to list the bucket (s3:ListBucket for the bucket) and to read and write its objects (s3:GetObject, PutObject and DeleteObject for bucket/*). Objects of another account need the consent of their owner'
  examples: ['err="download meta.json: get file: Access Denied"', 'BaseFetcher: iter bucket: Access Denied']
- kind: port-taken
  pattern: 'Specified port is already in use'
  examples: 'FATAL Unable to start the server: Specified port is already in use'
- kind: invalid-setting
  pattern: '(?P<variable>parity) validation returned an error'
  meaning: 'a storage class asks for more parity than the drives allow, which is at most half of those in a set'
  advice: 'Lower the number in MINIO_STORAGE_CLASS_STANDARD (EC:2 for four drives), or leave it out'
  examples: 'FATAL Unable to initialize backend: parity validation returned an error: parity 9 should be less than or equal to 0 <- (9, 1), for pool(1st)'
- kind: no-disk
  pattern: 'Unable to use the drive {file}: drive not found'
  meaning: 'a folder that is one of its drives does not exist, or is no drive of its own ({file})'
  advice: 'Compare the folders in its arguments with the mounts of its claims: each drive needs a volume of its own'
  risk: 'if there was data: do not create the folder by hand, find out where the volume is'
  examples: 'INFO: Unable to use the drive /export/y3: drive not found, will be retried'
- kind: no-leader
  pattern: 'Waiting for a minimum of \d+ drives to come online'
  meaning: 'fewer drives are there than MinIO needs to start'
  advice: 'The lines before it name the drives and what is wrong with them. See whether the pods with the other drives run, and whether each claim is mounted at the folder that the arguments of MinIO name'
  risk: 'if there was data: do not replace volumes before it is clear where they are'
  examples: 'INFO: Waiting for a minimum of 2 drives to come online (elapsed 1s)'

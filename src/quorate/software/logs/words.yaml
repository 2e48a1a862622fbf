# What the words of a message mean, whoever says it.
software: any program
phrases:
- kind: old-data
  pattern: 'version of (?:the |its )?(?:\w+ )?(?:data\w*|schema|store|index)[^.]{0,40}?\(?{version}\)? is (?:higher|newer|greater|later|more recent) than [^.(]{0,60}\(?{expected}'
  examples: ["Can't start because the version of the data (29.0.4.1) is higher than the docker image version (28.0.9.1)", 'version of the schema 45 is newer than the program 44']
  meaning: 'its data is of a newer version than the program, which does not go back'
  advice: 'Run the version that wrote the data ({version}), or a newer one'
  risk: 'the data is whole: do not delete the claim'
- kind: old-data
  pattern: 'downgrad(?:e|ing)\b.{0,40}\b(?:not (?:supported|possible|allowed)|unsupported|impossible)|(?:cannot|can''t|refus\w+ to) (?:be )?downgrade'
  examples: ['downgrading is not supported', 'Cannot downgrade from 14 to 12']
  meaning: 'its data is of a newer version than the program, which does not go back'
  advice: 'Run the version that wrote the data, or a newer one'
  risk: 'the data is whole: do not delete the claim'
- kind: wrong-key
  pattern: '(?:mismatch\w*|differ\w*|wrong|incorrect) .{0,40}\b(?:encryption|secret|master|signing|private)[ _-]?keys?\b|\b(?:encryption|secret|master|signing)[ _-]?keys?\b.{0,120}(?:mismatch|do(?:es)? not match|doesn''t match|differ|has changed|is wrong)'
  examples: ['Error: Mismatching encryption keys', 'The encryption key in the settings file does not match the one of the environment', 'master key has changed since the last start']
- kind: wrong-key
  pattern: '(?:could not|cannot|can''t|failed to|unable to|error) decrypt|decryption (?:failed|error)|bad decrypt|cryptography\.fernet\.InvalidToken|cipher: message authentication failed'
  examples: ['failed to decrypt the stored credentials', 'cipher: message authentication failed']
- kind: unfinished
  pattern: 'expected .{1,160} to (?:be|have) .{0,30}\b(?:finished|completed?|done)\b.{0,20}\bbut\b'
  examples: "Expected batched background migration for the given configuration to be marked as 'finished', but it is 'active'"
- kind: unfinished
  pattern: '\b(?:must|has to|have to|needs? to|should) (?:be )?(?:finish|complet|run|upgrad|updat|migrat|enabl)\w* .{0,40}\b(?:before|first)\b|\bupgrade (?:to|through|via) {version} first'
  examples: ['All background jobs must be completed before the upgrade', 'Please upgrade to 4.8 first', 'this flag has to be enabled before 4.0 starts']
- kind: twice
  pattern: '\bonly one {name}\b.{0,60}\b(?:marked|set|declared|flagged|defined) as (?:the )?{value}'
  examples: ['config is invalid. Only one datasource per organization can be marked as default', 'only one store may be set as the primary']
- kind: twice
  pattern: '\bonly one .{1,60}\b(?:can|may|is allowed|must)\b|\b(?:defined|declared|registered|specified|configured|marked) (?:more than once|twice|multiple times)|\bduplicate (?:definition|declaration|listener|route|job name|receiver|module|plugin)'
  examples: ['Only one gateway may listen here', 'route "/api" is defined twice', 'duplicate receiver "mail"']
- kind: no-longer-there
  pattern: 'OffsetOutOfRange|offset.{0,20}out of range|offset not available|\b(?:position|offset|cursor|checkpoint|sequence)\b.{0,60}\b(?:no longer (?:available|exists?)|(?:was|been) (?:already )?(?:removed|purged|deleted|expired))'
  examples: ['Broker: Offset out of range (broker 0)', 'the saved cursor 4711 is no longer available']
- kind: no-room
  pattern: '\b(?:larger|greater|bigger|higher|more|longer) than (?:the )?(?:maximum|available|allowed|limit\b|max\b)|\bexceeds (?:the )?(?:maximum|available|limit|allowed|capacity)'
  examples: ['the cache (8 GiB) is larger than the available memory (4 GiB)', 'configured heap exceeds the available memory']
- kind: unknown-host
  pattern: 'invalid host(?:name)? header|DisallowedHost|invalid HTTP_HOST header|DNS rebinding|\buntrusted (?:domain|host)|\bhost(?: header)?\b.{0,60}\b(?:is )?not (?:allowed|trusted|permitted)\b'
  examples: ['Rejected request with invalid Host header: tracking.ml.svc.cluster.local:5000', 'Access through untrusted domain', 'Blocked request. This host ("shop") is not allowed.']
- kind: plugin
  pattern: 'requires? (?:a )?(?:greater|newer|later|higher|more recent|minimum) (?:core )?version|requires? [\w .''"-]{1,40}\b{expected} or (?:newer|later|higher|above|greater)|\b(?:plugin|extension|module|add-?on|chart)\b.{0,60}\b(?:is )?(?:incompatible|not compatible) with'
  examples: ['git (5.7.0) requires a greater version of the server (2.479.3) than 2.462.3', 'extension geo requires core 7.2 or newer', 'plugin "tables" is not compatible with version 11']
- kind: license
  pattern: '\b(?:licen[cs]e|subscription)\b(?: key| file)?.{0,40}\b(?:expired|invalid|not valid|exceeded)\b|\b(?:invalid|expired) (?:licen[cs]e|subscription)\b'
  examples: ['The license has expired on 2025-11-30', 'invalid license key']

name: Ozone's storage container managers
leadership: elected
recognise:
- image: ozone
  text: \bozone\s+scm\b
takeover:
  stopped: [5, 10]
  killed: [5, 10]
  hung: [5, 10]
source: documented (SCM HA, a Raft group); the times are assumed

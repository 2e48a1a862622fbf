# whenDeleted is left to the audit, for which it is never an error. Arguments can give a server a role whose volume is a cache.
resource: statefulsets.apps
only_if: $keeps_data && !$may_have_a_role_without_data
mistake: object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete'
message: scaling down deletes PVCs and their data
fix: set persistentVolumeClaimRetentionPolicy.whenScaled to Retain

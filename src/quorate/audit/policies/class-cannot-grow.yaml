# Only for drivers that are known to expand volumes.
resource: storageclasses.storage.k8s.io
only_if: object.provisioner in $expanding_drivers
mistake: "!object.?allowVolumeExpansion.orValue(false)"
message: this StorageClass does not allow volume expansion, although its driver supports it
fix: "set allowVolumeExpansion: true"

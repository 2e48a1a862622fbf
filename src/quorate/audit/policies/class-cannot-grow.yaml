# Only for drivers that are known to expand volumes.
resource: storageclasses.storage.k8s.io
only_if: object.provisioner in $expanding_drivers
mistake: "!object.?allowVolumeExpansion.orValue(false)"
message: full volumes of this class cannot be expanded, although its driver can do it
fix: "set allowVolumeExpansion: true"

# A class that names its zones may be meant for the pods in them.
resource: storageclasses.storage.k8s.io
only_if: >-
  object.provisioner in $zonal_drivers && !has(object.allowedTopologies)
  && !object.?parameters.orValue({}).exists(k, k in ['zone', 'zones'] || object.parameters[k].matches($in_several_zones))
mistake: object.volumeBindingMode == 'Immediate'
message: volumes get their zone before their pods are scheduled
fix: "set volumeBindingMode: WaitForFirstConsumer"

"""What is known about the provisioners of volumes."""

import re

from quorate.drills.pod_data import NO_PROVISIONER
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex

ZONAL = frozenset(
    {
        "ebs.csi.aws.com",
        "ebs.csi.eks.amazonaws.com",
        "kubernetes.io/aws-ebs",
        "pd.csi.storage.gke.io",
        "kubernetes.io/gce-pd",
        "disk.csi.azure.com",
        "kubernetes.io/azure-disk",
        "diskplugin.csi.alibabacloud.com",
        "blockvolume.csi.oraclecloud.com",
        "vpc.block.csi.ibm.io",
        "csi.hetzner.cloud",
        "csi.scaleway.com",
    }
)
"""Provisioners of disks that only the nodes of one zone can attach."""
EXPANDING = ZONAL | {
    "cinder.csi.openstack.org",
    "csi.vsphere.vmware.com",
    "dobs.csi.digitalocean.com",
    "driver.longhorn.io",
    "rbd.csi.ceph.com",
    "rook-ceph.rbd.csi.ceph.com",
    "topolvm.io",
}
"""Provisioners that can expand volumes."""
IN_SEVERAL_ZONES = lazy_regex(r"regional|_zrs$|high-availability", re.IGNORECASE)
_FOLDERS = lazy_regex(r"local-path|hostpath|openebs\.io/local$|(?:^|[-./])(?:nfs|efs|smb|s3|blob|gcsfuse)(?:[-./]|$)")


def is_zonal(storage_class: Obj) -> bool:
    """Whether its provisioner and its parameters tell that each volume belongs to one zone."""
    values = (storage_class.get("parameters") or {}).values()
    return storage_class.get("provisioner") in ZONAL and not any(IN_SEVERAL_ZONES.search(str(v)) for v in values)


def has_own_size(storage_class: Obj) -> bool:
    """Whether a volume gets the size that its claim requests, as folders and the disks of nodes do not."""
    provisioner = str(storage_class.get("provisioner"))
    return provisioner != NO_PROVISIONER and not _FOLDERS.search(provisioner)

"""Whether any volume of the cluster must be attached. If none must, kubelets need not look up the volumes of their pods."""

from collections import Counter

from quorate.kube import Obj
from quorate.kube.claims import CSI_DRIVERS, driver_of, is_attach_required


class VolumeDrivers:
    """A view (see contract.controller.View).

    `attaching`: whether a PersistentVolume has a driver that requires attachment.
    """

    resources: tuple[str, ...] = ("persistentvolumes", CSI_DRIVERS)

    def __init__(self) -> None:
        self.attaching = False
        self._volumes: Counter[str] = Counter()
        self._without_attachment = {""}  # "": not a CSI volume

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if resource == CSI_DRIVERS:
            name = (new or old or {})["metadata"]["name"]
            if is_attach_required(new):
                self._without_attachment.discard(name)
            else:
                self._without_attachment.add(name)
        elif old is not None and new is not None and old["spec"] is new["spec"]:
            return
        else:
            if new is not None:
                self._volumes[driver_of(new)] += 1
            if old is not None:
                self._volumes -= Counter([driver_of(old)])
        self.attaching = not self._without_attachment.issuperset(self._volumes)

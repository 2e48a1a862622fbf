"""Whether a server listens where the probes and scripts of fixes expect it."""

import re
from collections.abc import Iterator

from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.model.wording import join_words
from quorate.model.workload import Workload
from quorate.software.configuration import Text, configuration_of, has_pattern, with_values
from quorate.software.entry import Listener


def listener_doubt(workload: Workload, listener: Listener, *, only_settings: bool = False) -> str | None:
    """Return why a plain connection to the listener's port may fail, in words; None if the manifests give no reason.

    It never quotes a value, which may be from a Secret. With `only_settings`, a declared port is no reason.
    """
    texts = _server_texts(workload)
    settings = list(_port_settings(texts, listener))
    for setting in settings:
        if str(listener.port) not in re.findall(r"\d+", setting.text):
            return f"the port is set in {setting.where}"
    if where := _found(texts, listener.tls_if):
        return f"TLS is set in {where}"
    if where := _found(texts, listener.other_address_if):
        return f"the address is set in {where}"
    if settings:
        return None
    if where := _found(texts, listener.other_port_if):
        return f"a setting in {where} changes the default port"
    declared = _declared_ports(workload) - set(listener.other_ports)
    if declared and listener.port not in declared and not only_settings:
        return f"the manifests declare port {join_words(map(str, sorted(declared)))}"
    return None


def _server_texts(workload: Workload) -> list[Text]:
    """Sidecars have ports of their own. Init containers may write the configuration of the server."""
    main = main_container(workload.obj)
    template = {"spec": {**workload.pod_spec, "containers": [main]}}
    configuration = configuration_of({**workload.obj, "spec": {"template": template}}, workload.configuration)
    return [Text(text.where, with_values(text.text, main)) for text in configuration.texts if text.own]


def _found(texts: list[Text], pattern: str) -> str:
    return next((text.where for text in texts if has_pattern(text.text, pattern)), "")


def _port_settings(texts: list[Text], listener: Listener) -> Iterator[Text]:
    """Yield the value of each setting of the port. Which of several takes precedence is not known."""
    for pattern in listener.port_settings:
        for text in texts:
            for match in re.finditer(pattern, text.text, re.IGNORECASE | re.MULTILINE):
                yield Text(text.where, match[1])


def _declared_ports(workload: Workload) -> set[int]:
    """Return the ports of the server's container, else those of its Services that no sidecar has."""
    if own := _ports_of(main_container(workload.obj)):
        return own
    of_services = (port for service in workload.services for port in service["spec"].get("ports") or ())
    targets = (port.get("targetPort") or port.get("port") for port in of_services)
    of_sidecars = {port for container in workload.pod_spec["containers"] for port in _ports_of(container)}
    return {target for target in targets if isinstance(target, int)} - of_sidecars


def _ports_of(container: Obj) -> set[int]:
    return {port["containerPort"] for port in container.get("ports") or () if "containerPort" in port}

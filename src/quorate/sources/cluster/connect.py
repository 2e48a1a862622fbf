"""Connect to a cluster by kubeconfig, as kubectl does, or as the service account of a pod."""

import logging
import os
from dataclasses import replace
from pathlib import Path
from urllib.parse import quote

from quorate.kube.suggestions import nearest
from quorate.model.command import NO_OPTIONS, RequestOptions
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ApiConnection, ClusterError
from quorate.sources.cluster.kubeconfig import Entry, Kubeconfig, load_kubeconfig, user_credentials

log = logging.getLogger(__name__)

SERVICE_ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")


def connect(
    kubeconfig: Path | None = None, context: str | None = None, options: RequestOptions = NO_OPTIONS
) -> ClusterClient:
    """Use `kubeconfig`, else $KUBECONFIG, else ~/.kube/config, else the pod's service account. Raises ClusterError."""
    name = _name(kubeconfig)
    files = [file for file in _files(name) if file.exists()]
    if not files and kubeconfig is None and os.environ.get("KUBERNETES_SERVICE_HOST"):
        return _in_cluster(options)
    if not files:
        raise ClusterError(f"no kubeconfig at {name}: set KUBECONFIG, or give --kubeconfig FILE")
    config = load_kubeconfig(files)
    chosen = _context(config, context, name)
    cluster = _referred(config.clusters, chosen, "cluster")
    user = _referred(config.users, chosen, "user") if chosen.text("user") else Entry("no user", {}, chosen.file)
    namespace = chosen.text("namespace") or "default"
    connection = _connection(cluster, user, options)
    log.debug("context %s of %s: server %s, user %s", chosen.name, chosen.file, connection.name, user.name)
    client = ClusterClient(connection, connection.name, namespace, chosen.name)
    client.kubeconfigs = tuple(file.absolute() for file in files)
    client.context_fields = {"cluster": chosen.text("cluster"), "user": chosen.text("user")}
    return client


def context_names(kubeconfig: Path | None = None) -> list[str]:
    """Return the names of all contexts for shell completion; none if the kubeconfig cannot be read."""
    try:
        return list(load_kubeconfig(file for file in _files(_name(kubeconfig)) if file.exists()).contexts)
    except ClusterError:
        return []


def _name(kubeconfig: Path | None) -> str:
    return str(kubeconfig) if kubeconfig is not None else os.environ.get("KUBECONFIG") or "~/.kube/config"


def _files(name: str) -> list[Path]:
    return [Path(os.path.expanduser(p)) for p in name.split(os.pathsep) if p]


def _context(config: Kubeconfig, name: str | None, source: str) -> Entry:
    wanted = name or config.current_context
    if found := config.contexts.get(wanted):
        return found
    suggestions, names = nearest(wanted, config.contexts), sorted(config.contexts)
    hint = f"did you mean {', '.join(suggestions)}?" if suggestions else f"there are {', '.join(names[:8])}"
    missing = f"no context {wanted}" if wanted else "no current-context; choose one with --context"
    raise ClusterError(f"kubeconfig {source}: {missing} ({hint if names else 'it has none'})")


def _referred(entries: dict[str, Entry], context: Entry, kind: str) -> Entry:
    name = context.text(kind)
    if name not in entries:
        raise context.error(f"its {kind} {name or '(none)'} is not in the kubeconfig: fetch a new one")
    return entries[name]


def _server(cluster: Entry) -> str:
    """Return the address of the server. Without a scheme, TLS settings mean https, as in client-go."""
    server = cluster.text("server")
    if not server:
        raise cluster.error("it has no server")
    is_tls = any(
        cluster.fields.get(f)
        for f in ("certificate-authority", "certificate-authority-data", "insecure-skip-tls-verify")
    )
    return server if "://" in server else f"{'https' if is_tls else 'http'}://{server}"


def _connection(cluster: Entry, user: Entry, options: RequestOptions) -> ApiConnection:
    verify = not cluster.fields.get("insecure-skip-tls-verify")
    connection = ApiConnection(
        _server(cluster),
        user_credentials(user, cluster),
        _headers(cluster, _impersonating(user, options)),
        cluster.text("proxy-url"),
        authority=cluster.content("certificate-authority") if verify else b"",
        verify=verify,
        server_hostname=cluster.text("tls-server-name") or None,
    )
    connection.request_timeout = options.timeout_seconds
    return connection


def _impersonating(user: Entry, options: RequestOptions) -> Entry:
    """Return the user with the options in place of the kubeconfig's fields of the same name. Raises ClusterError."""
    given = {"as": options.as_user, "as-uid": options.as_uid, "as-groups": list(options.as_groups)}
    user = replace(user, fields=user.fields | {field: value for field, value in given.items() if value})
    if (options.as_groups or options.as_uid) and not user.text("as"):
        raise ClusterError("--as-group and --as-uid need a user: add --as USER")
    return user


def _headers(cluster: Entry, user: Entry) -> list[tuple[str, str]]:
    """Return the headers of compression and impersonation."""
    headers = [] if cluster.fields.get("disable-compression") else [("Accept-Encoding", "gzip")]
    headers += [
        (f"Impersonate-{name}", text) for name, key in (("User", "as"), ("Uid", "as-uid")) if (text := user.text(key))
    ]
    headers += [("Impersonate-Group", str(group)) for group in user.list("as-groups")]
    for key, values in user.map("as-user-extra").items():
        headers += [(f"Impersonate-Extra-{quote(str(key).lower(), safe='')}", str(value)) for value in values]
    return headers


def _in_cluster(options: RequestOptions) -> ClusterClient:
    """Connect as the service account of the pod that this process runs in. The kubelet rotates its token."""
    if not (SERVICE_ACCOUNT / "token").is_file():
        raise ClusterError(
            f"this pod's service account: there is no token in {SERVICE_ACCOUNT}; is automountServiceAccountToken false?"
        )
    host, port = os.environ["KUBERNETES_SERVICE_HOST"], os.environ.get("KUBERNETES_SERVICE_PORT", "443")
    server = f"https://{f'[{host}]' if ':' in host else host}:{port}"
    cluster = Entry("this cluster", {"server": server, "certificate-authority": "ca.crt"}, SERVICE_ACCOUNT / "token")
    user = Entry("this pod's service account", {"tokenFile": "token"}, cluster.file)
    try:
        namespace = (SERVICE_ACCOUNT / "namespace").read_text(encoding="utf-8").strip()
    except OSError:
        namespace = "default"
    return ClusterClient(_connection(cluster, user, options), "this cluster", namespace)

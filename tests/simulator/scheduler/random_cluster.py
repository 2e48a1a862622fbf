"""A cluster that changes at random, with everything that filters and scores look at."""

from random import Random
from typing import Any

Obj = dict[str, Any]

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
ZONE, HOST = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
APPS, ZONES, KEYS = ("db", "web", "log"), ("zone-a", "zone-b", "zone-c"), (HOST, ZONE, "rack")
CLASSES = ("standard", "late", "late", "zonal", "local")


class RandomCluster:
    def __init__(self, stage: Any, random: Random) -> None:
        self.stage, self.random, self.made = stage, random, 0
        self.names = [f"node-{i}" for i in range(random.randint(2, 20))]
        for name in self.names:
            self.put_node(name)
        topologies = [{"matchLabelExpressions": [{"key": ZONE, "values": ["zone-a"]}]}]
        stage.storage_class("late", "WaitForFirstConsumer")
        stage.storage_class("zonal", "WaitForFirstConsumer", allowedTopologies=topologies)
        stage.storage_class("local", "WaitForFirstConsumer", "kubernetes.io/no-provisioner")
        for app in APPS[:2]:
            stage.put("services", {"metadata": {"namespace": "ns", "name": app}, "spec": {"selector": {"app": app}}})
        self.templates = [self.template() for _ in range(5)]

    def change(self) -> None:
        random, stage = self.random, self.stage
        pods, draw = stage.cache.list("pods"), random.random()
        if draw < 0.7 or not pods:
            self.add_pod()
        elif draw < 0.8:
            self.put_node(random.choice(self.names))
        elif draw < 0.84:
            if stage.cache.get("nodes", "", name := random.choice(self.names)):
                stage.remove("nodes", "", name)
        elif draw < 0.92:
            stage.remove("pods", "ns", random.choice(pods)["metadata"]["name"])
        else:
            change = random.choice(({"deletionTimestamp": "2026-01-01T00:00:00Z"}, {"labels": {"app": "web"}}))
            stage.change("pods", "ns", random.choice(pods)["metadata"]["name"], lambda p: p["metadata"].update(change))

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def put_node(self, name: str) -> None:
        choice = self.random.choice
        labels = {ZONE: choice(ZONES), "rack": choice(("r1", "r2", ""))}
        labels = {key: value for key, value in labels.items() if self.chance(0.85)}
        effects = ("NoSchedule", "PreferNoSchedule", "PreferNoSchedule")
        taints = [{"key": key, "effect": choice(effects)} for key in "ab" if self.chance(0.12)]
        size = {"cpu": choice(("2", "4", "4", "0")), "pods": choice(("2", "110")), "example.com/gpu": choice("012")}
        self.stage.node(name, labels, taints, size, unschedulable=self.chance(0.1))

    def term(self) -> Obj:
        apps = self.random.sample(APPS, self.random.randint(1, 2))
        expression = {"key": "app", "operator": "NotIn" if self.chance(0.2) else "In", "values": apps}
        return {"topologyKey": self.random.choice(KEYS), "labelSelector": {"matchExpressions": [expression]}}

    def node_term(self) -> Obj:
        if self.chance(0.4):
            names = self.random.sample(self.names, self.random.randint(1, len(self.names)))
            return {"matchFields": [{"key": "metadata.name", "operator": "In", "values": names}]}
        return {"matchExpressions": [{"key": ZONE, "operator": "In", "values": self.random.sample(ZONES, 2)}]}

    def constraint(self) -> Obj:
        choice = self.random.choice
        return {
            **self.term(),
            "maxSkew": choice((1, 1, 2)),
            "minDomains": choice((1, 1, 4)),
            "whenUnsatisfiable": choice(("DoNotSchedule", "ScheduleAnyway", "ScheduleAnyway")),
            "nodeAffinityPolicy": choice(("Honor", "Ignore")),
            "nodeTaintsPolicy": choice(("Honor", "Ignore")),
        }

    def affinity(self) -> Obj:
        affinity: Obj = {"podAffinity": {}, "podAntiAffinity": {}, "nodeAffinity": {}}
        for rules in (affinity["podAffinity"], affinity["podAntiAffinity"]):
            rules[REQUIRED] = [self.term() for _ in range(2) if self.chance(0.1)]
            weights = [self.random.randint(1, 100) for _ in range(2) if self.chance(0.15)]
            rules[PREFERRED] = [{"weight": weight, "podAffinityTerm": self.term()} for weight in weights]
        if self.chance(0.3):
            affinity["nodeAffinity"][REQUIRED] = {"nodeSelectorTerms": [self.node_term()]}
        weights = [self.random.randint(1, 100) for _ in range(2) if self.chance(0.15)]
        affinity["nodeAffinity"][PREFERRED] = [{"weight": w, "preference": self.node_term()} for w in weights]
        return affinity

    def template(self) -> tuple[str, Obj]:
        choice = self.random.choice
        requests = {"cpu": choice(("0", "10m", "500m", "1500m")), "memory": choice(("0", "64Mi", "5Gi"))}
        requests |= {"example.com/gpu": "1"} if self.chance(0.1) else {}
        ports = [{"containerPort": 80, "hostPort": 80}] if self.chance(0.15) else []
        container = {"name": "c", "resources": {"requests": requests if self.chance(0.8) else {}}, "ports": ports}
        spec: Obj = {"containers": [container], "priority": choice((0, 0, 10, 20)), "affinity": self.affinity()}
        spec["topologySpreadConstraints"] = [self.constraint() for _ in range(3) if self.chance(0.25)]
        spec["tolerations"] = [{"key": key, "operator": "Exists"} for key in "ab" if self.chance(0.3)]
        if self.chance(0.15):
            spec["nodeSelector"] = {"rack": "r1"}
        if self.chance(0.2):
            spec["initContainers"] = [{**container, "restartPolicy": choice(("Always", None))}]
        return choice(APPS), spec

    def add_pod(self) -> None:
        app, spec = self.random.choice(self.templates)
        name, self.made = f"p{self.made}", self.made + 1
        claims = [self.add_claim(f"{name}-{i}") for i in range(2) if self.chance(0.2)]
        volumes = [{"name": claim, "persistentVolumeClaim": {"claimName": claim}} for claim in claims]
        status = {"nominatedNodeName": self.random.choice(self.names)} if self.chance(0.15) else {}
        self.stage.pod(name, {"app": app}, status=status, volumes=volumes, **spec)

    def add_claim(self, name: str) -> str:
        """Add a claim with a volume that is bound to it, reserved for it, or available to any claim of the class."""
        choice, is_bound = self.random.choice, self.chance(0.4)
        storage_class, zone = choice(CLASSES), choice(("", *ZONES))
        if self.chance(0.9 if is_bound else 0.5):
            ref = {"claimRef": {"namespace": "ns", "name": name}} if is_bound or self.chance(0.3) else {}
            labels = {ZONE: "zone-a__zone-b"} if self.chance(0.3) else {}
            self.stage.volume(name, zone, labels, storage_class, choice(("500Mi", "1Gi", "2Gi")), **ref)
        selected = {"volume.kubernetes.io/selected-node": choice(self.names)} if self.chance(0.1) else {}
        modes = ("ReadWriteOncePod",) if is_bound and self.chance(0.3) else ("ReadWriteOnce",)
        self.stage.claim(name, name if is_bound else "", storage_class=storage_class, modes=modes, annotations=selected)
        return name

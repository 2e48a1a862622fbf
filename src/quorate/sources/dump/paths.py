"""What the path of a file in a dump says about the kind of its objects."""

from functools import lru_cache

from quorate.kube import api_resources

RESOURCE_ALIASES = {
    "pvcs": "persistentvolumeclaims",
    "pvs": "persistentvolumes",
    "resourcequota": "resourcequotas",
    "limitrange": "limitranges",
    "poddisruptionbudget": "poddisruptionbudgets",
    "storageclass": "storageclasses",
    "auth-cani-list": "",
}


def kind_from_path(path: str) -> api_resources.APIResource | None:
    """Return the kind that a file or its folder is named after: "cluster-resources/pods/prod.json" -> pods."""
    for part in reversed(path.removesuffix(".json").removesuffix(".yaml").removesuffix(".yml").split("/")[-2:]):
        word = part.lower()
        if found := _kind_called(RESOURCE_ALIASES.get(word, word).replace("-", "")):
            return found
    return None


@lru_cache(maxsize=512)
def _kind_called(word: str) -> api_resources.APIResource | None:
    stored = (found for found in api_resources.built_in_resources() if found.stored)
    return next((found for found in stored if word and word in (found.plural, found.singular)), None)

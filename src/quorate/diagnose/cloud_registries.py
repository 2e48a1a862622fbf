"""Registries of clouds, from which the nodes of the same cloud pull with an identity of their own instead of a Secret."""

from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.names import full_name
from quorate.model.command import command, placeholder
from quorate.model.fix import Fix, Manual

_ECR = lazy_regex(r"\d+\.dkr\.ecr\.[\w.-]+/")
_ACR = lazy_regex(r"(?P<name>[a-z0-9]+)\.azurecr\.io/")
_GOOGLE = lazy_regex(r"(?:(?:[a-z]+\.)?gcr\.io|[a-z0-9-]+-docker\.pkg\.dev)/(?P<project>[a-z][a-z0-9-]{4,28}[a-z0-9])/")


def cloud_login(image: str) -> Fix | None:
    """Return how the nodes are allowed to pull an image from a registry of their cloud; None for other registries."""
    name = full_name(image)
    if _ECR.match(name):
        return Fix(
            "Let the IAM role of the nodes read from ECR. If the repository is of another account, its policy has to allow that role, too. Outside of AWS a "
            "Secret with the password of `aws ecr get-login-password` is needed, and a new one every 12 hours",
            (
                Manual(
                    command(
                        "aws",
                        "iam",
                        "attach-role-policy",
                        role_name=placeholder("role-of-the-nodes"),
                        policy_arn="arn:aws:iam::aws:policy/AmazonEC2ContainerRegistryReadOnly",
                    )
                ),
            ),
        )
    if (azure := _ACR.match(name)) is not None:
        return Fix(
            "Attach the registry to the AKS cluster, so that its nodes have the role AcrPull. Check that the tag exists, too: the answer is the same if not. "
            "Outside of Azure the pod needs an imagePullSecret",
            (
                Manual(
                    command(
                        "az",
                        "aks",
                        "update",
                        name=placeholder("cluster"),
                        resource_group=placeholder("group"),
                        attach_acr=azure["name"],
                    )
                ),
            ),
        )
    if (google := _GOOGLE.match(name)) is not None:
        return Fix(
            "Let the service account of the nodes read from the registry. Outside of Google Cloud the pod needs an imagePullSecret",
            (
                Manual(
                    command(
                        "gcloud",
                        "projects",
                        "add-iam-policy-binding",
                        google["project"],
                        member=f"serviceAccount:{placeholder('account-of-the-nodes')}",
                        role="roles/artifactregistry.reader",
                    )
                ),
            ),
        )
    return None

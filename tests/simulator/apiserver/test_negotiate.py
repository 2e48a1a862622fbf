import pytest

from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.negotiate import (
    JSON,
    YAML,
    MediaTypeOptions,
    negotiate_error_media_type,
    negotiate_media_type,
)

TABLE = "application/json;as=Table;v={};g=meta.k8s.io"


@pytest.mark.parametrize(
    ("accept", "wanted"),
    [
        ("", MediaTypeOptions()),
        ("*/*", MediaTypeOptions()),
        ("application/*", MediaTypeOptions()),
        ("application/json", MediaTypeOptions()),
        ("application/yaml", MediaTypeOptions(YAML)),
        ("text/html, */*;q=0.8", MediaTypeOptions()),
        ("application/vnd.kubernetes.protobuf, */*", MediaTypeOptions()),
        ("application/vnd.kubernetes.protobuf,application/json", MediaTypeOptions()),
        ("application/yaml;q=0.5, application/json;q=0.9", MediaTypeOptions(JSON)),
        (TABLE.format("v1"), MediaTypeOptions(JSON, "Table", "v1")),
        (TABLE.format("v1beta1"), MediaTypeOptions(JSON, "Table", "v1beta1")),
        # An unknown format is skipped if the client accepts another one.
        (TABLE.format("v2") + ",application/json", MediaTypeOptions()),
        (
            "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io",
            MediaTypeOptions(JSON, "PartialObjectMetadata"),
        ),
        ("application/json;stream=watch", MediaTypeOptions()),
        ("application/json;pretty=1", MediaTypeOptions(pretty=True)),
    ],
)
def test_the_first_acceptable_choice_wins(accept: str, wanted: MediaTypeOptions) -> None:
    assert negotiate_media_type({"accept": accept}, {}) == wanted


@pytest.mark.parametrize("accept", ["text/html", TABLE.format("v2"), "application/vnd.kubernetes.protobuf", "nonsense"])
def test_unacceptable_types_are_rejected(accept: str) -> None:
    with pytest.raises(StatusError) as refused:
        negotiate_media_type({"accept": accept}, {})
    known = "application/json, application/yaml, application/vnd.kubernetes.protobuf"
    assert refused.value.code == 406
    assert refused.value.message == f"only the following media types are accepted: {known}"
    assert negotiate_error_media_type({"accept": accept}, {}) == MediaTypeOptions()


def test_errors_have_the_media_type_of_the_client() -> None:
    assert negotiate_error_media_type({"accept": TABLE.format("v1")}, {}) == MediaTypeOptions()
    assert negotiate_error_media_type({"accept": "application/yaml"}, {}) == MediaTypeOptions(YAML)
    # Errors are indented for curl, too.
    assert negotiate_error_media_type({"user-agent": "curl/8.5.0"}, {}) == MediaTypeOptions(pretty=True)
    assert negotiate_error_media_type({"user-agent": "curl/8.5.0"}, {"pretty": "false"}) == MediaTypeOptions()


def test_interactive_tools_get_indented_responses() -> None:
    assert negotiate_media_type({"user-agent": "curl/8.1"}, {}).pretty
    assert not negotiate_media_type({"user-agent": "curl/8.1"}, {"pretty": "false"}).pretty
    assert negotiate_media_type({"user-agent": "kubectl/1"}, {"pretty": "true"}).pretty
    assert not negotiate_media_type({"user-agent": "kubectl/1"}, {}).pretty

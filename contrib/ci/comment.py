"""Post the report of `quorate audit --base` on a pull request of GitHub or a merge request of GitLab, as one comment.

    QUORATE_TOKEN=... python -I comment.py review.md review.json [KEY]

The comment is replaced by later runs with the same KEY. None is created if the change does nothing to stateful workloads.
The exit code is 0 also if it cannot be posted, as from a fork: the audit decides the job. Only the standard library is used.
"""

import hashlib
import http.client
import json
import os
import re
import sys
import urllib.error
import urllib.request
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from typing import Any

LIMIT = 65_000
"""Bytes. GitHub accepts 65,536 characters, GitLab a million."""
PAGE = 100
FAILED = "## ❌ The review could not be completed\n\nThe log of the job says why.\n"


@dataclass(frozen=True)
class Forge:
    """The API of GitHub or GitLab for one request.

    comments  the URL that lists and creates them
    comment   that of one comment, without its id
    edit      the method that replaces one
    job       the URL of this run, for people
    """

    api: str
    comments: str
    comment: str
    edit: str
    commit: str
    job: str
    token: str

    def call(self, method: str, url: str, body: str | None = None) -> Any:
        """Raises OSError, HTTPException, ValueError."""
        data = None if body is None else json.dumps({"body": body}).encode()
        request = urllib.request.Request(url, data, {"Content-Type": "application/json"}, method=method)
        request.add_unredirected_header("Authorization", f"Bearer {self.token}")
        with urllib.request.urlopen(request, timeout=30) as response:
            return json.load(response)

    def own_comments(self) -> Iterator[dict[str, Any]]:
        """Anybody can write the marker into a comment, and could change the review in it later."""
        try:
            user = self.call("GET", f"{self.api}/user")["id"]
        except urllib.error.HTTPError as error:
            error.close()
            if error.code != http.HTTPStatus.FORBIDDEN:
                raise
            user = None  # the token of a workflow or an app of GitHub belongs to no user
        for page in count(1):
            comments = self.call("GET", f"{self.comments}?per_page={PAGE}&page={page}")
            for comment in comments:
                author = comment.get("user") or comment.get("author") or {}
                if author.get("id") == user if user is not None else author.get("type") == "Bot":
                    yield comment
            if len(comments) < PAGE:
                return


def forge_of(env: Mapping[str, str]) -> Forge:
    """Read the variables that GitLab CI or GitHub Actions set. Raises KeyError outside a merge or pull request."""
    token = env.get("QUORATE_TOKEN", "").strip()
    if "GITLAB_CI" in env:
        api = env["CI_API_V4_URL"]
        notes = (
            f"{api}/projects/{env['CI_MERGE_REQUEST_PROJECT_ID']}/merge_requests/{env['CI_MERGE_REQUEST_IID']}/notes"
        )
        commit = env.get("CI_MERGE_REQUEST_SOURCE_BRANCH_SHA") or env["CI_COMMIT_SHA"]
        return Forge(api, notes, notes, "PUT", commit, env["CI_JOB_URL"], token)
    request = json.loads(Path(env["GITHUB_EVENT_PATH"]).read_bytes())["pull_request"]
    api, repository = env["GITHUB_API_URL"], env["GITHUB_REPOSITORY"]
    issues = f"{api}/repos/{repository}/issues"
    job = f"{env['GITHUB_SERVER_URL']}/{repository}/actions/runs/{env['GITHUB_RUN_ID']}"
    comments = f"{issues}/{request['number']}/comments"
    return Forge(api, comments, f"{issues}/comments", "PATCH", request["head"]["sha"], job, token)


def has_news(report: dict[str, Any]) -> bool:
    """Whether an AuditReport names a change, a finding, or something that was not judged."""
    review = report.get("review") or {}
    return any((review.get("changes"), review.get("fixed"), report["findings"], report["unknown"], report["notJudged"]))


def body_of(markdown: str, marker: str, forge: Forge) -> str:
    """Our own lines come first, so that a report that is cut within a code block cannot swallow them."""
    # GitLab runs a line such as /merge as a quick action, with the rights of the token.
    text = re.sub(r"(?m)^/", " /", markdown).encode()
    head = f"{marker}\nReview of {forge.commit[:7]} by [this job]({forge.job})."
    if len(text) > LIMIT:
        head += " **It is cut short here: the job has all of it.**"
        text = text[:LIMIT].rpartition(b"\n")[0]
    return f"{head}\n\n{text.decode()}".rstrip()


def post(forge: Forge, markdown: Path, report: Path, key: str) -> str:
    """Create or replace the comment, and return what was done. Raises like `Forge.call`."""
    marker = f"<!-- quorate review {hashlib.sha256(key.encode()).hexdigest()[:12]} -->"
    is_complete = markdown.is_file() and report.is_file()
    body = body_of(markdown.read_text("utf-8") if is_complete else FAILED, marker, forge)
    # An earlier comment must not outlive its commit, whatever there is to say now.
    if earlier := next((c for c in forge.own_comments() if (c.get("body") or "").startswith(marker)), None):
        forge.call(forge.edit, f"{forge.comment}/{earlier['id']}", body)
        return "the comment is updated"
    if not (is_complete and has_news(json.loads(report.read_bytes()))):
        return "there is nothing to comment on"
    forge.call("POST", forge.comments, body)
    return "the comment is posted"


def main(markdown: str, report: str, key: str = "") -> None:
    forge = forge_of(os.environ)
    warning = "warning: " if "GITLAB_CI" in os.environ else "::warning::"
    if not forge.token:
        print(f"{warning}the review was not posted: QUORATE_TOKEN is not set")
        return
    try:
        print(post(forge, Path(markdown), Path(report), key))
    except urllib.error.HTTPError as error:
        error.close()
        rights = ". The token must be allowed to write comments; that of a fork is not" * (
            error.code in (401, 403, 404)
        )
        print(f"{warning}the review was not posted: HTTP {error.code}{rights}")
    except (OSError, http.client.HTTPException, ValueError) as error:
        print(f"{warning}the review was not posted: {error!r}")


if __name__ == "__main__":
    main(*sys.argv[1:])

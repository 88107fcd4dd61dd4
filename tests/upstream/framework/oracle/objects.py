"""Good objects of every kind, taken from the recordings: there the real server took them."""
import json
import time
from collections import defaultdict
from pathlib import Path

from .play import POLL_SECONDS, Admin, Json, lookup, parsed
from .schema import Resource, resources

RECORDINGS = Path(__file__).parents[4] / "apiserver-service/src/test/resources/golden"
# An API server connects to what these name.
NEVER = {"mutatingwebhookconfigurations", "validatingwebhookconfigurations", "apiservices"}

# An API server writes a condition of these after they were made.
CONDITIONED = {"flowschemas"}

# Stands for a case's own namespace in what is recorded.
NAMESPACE = "{namespace}"


def compared() -> list[Resource]:
    """The preferred version of each resource whose objects can be kept and changed."""
    found: dict[tuple[str, str], Resource] = {}
    for resource in resources():
        if {"create", "update", "delete"} <= set(resource.verbs) and resource.plural not in NEVER:
            found.setdefault((resource.group, resource.plural), resource)
    return list(found.values())


def recorded() -> dict[str, list[Json]]:
    """The objects that were taken, by the path of their collection without the namespace, the short ones first."""
    found: dict[str, dict[str, Json]] = defaultdict(dict)
    for file in sorted(RECORDINGS.glob("*.jsonl")):
        for case in map(json.loads, file.open()):
            for step in case.get("steps", []):
                body = step.get("body")
                if step.get("method") == "POST" and step.get("expect", {}).get("code") == 201 and isinstance(body, dict) and "${" not in json.dumps(body):
                    path = step["path"].replace(f"/namespaces/{case.get('namespace')}/", "/")
                    body = json.loads(json.dumps(body).replace(f'"{case.get("namespace")}"', f'"{NAMESPACE}"'))
                    found[path][json.dumps(body, sort_keys=True)] = body
    return {path: [bodies[text] for text in sorted(bodies, key=lambda text: (len(text), text))] for path, bodies in found.items()}


def namespace(resource: Resource) -> str:
    """Each kind has a namespace of its own: a quota is not to count pods."""
    return f"compare-{resource.plural}"


def make(resource: Resource, candidates: list[Json], admin: Admin) -> dict[str, Json]:
    """Makes a small, a middling and a rich object of a kind, of the first candidates that the server takes; gives them as it keeps them."""
    if resource.namespaced:
        admin.make_namespace(namespace(resource))
    collection = resource.path(namespace(resource))
    made: dict[str, Json] = {}
    half = len(candidates) // 2
    for name, choice in {"small": candidates, "middling": candidates[half:], "rich": candidates[::-1]}.items():
        for candidate in choice[:10]:
            body = json.loads(json.dumps(candidate).replace(NAMESPACE, namespace(resource)))
            metadata = body.setdefault("metadata", {})
            if "name" in metadata and ":" not in metadata["name"] and resource.plural not in ("csinodes", "ipaddresses"):
                metadata["name"] = f"compare-{name}"
            metadata.pop("namespace", None)
            metadata.pop("finalizers", None)
            answer = admin.send("POST", collection, body)
            if answer.code == 409:  # left by a run that was ended
                admin.remove(f"{collection}/{metadata['name']}")
                answer = admin.send("POST", collection, body)
            if answer.code == 201:
                made[name] = parsed(answer.body)
                break
    for name, stored in made.items() if resource.plural in CONDITIONED else ():
        made[name] = _settled(f"{collection}/{stored['metadata']['name']}", admin)
    return made


def _settled(path: str, admin: Admin) -> Json:
    """The object once the server has written its condition."""
    deadline = time.monotonic() + POLL_SECONDS
    while True:
        stored = parsed(admin.send("GET", path).body)
        if lookup(stored, "status/conditions") or time.monotonic() > deadline:
            return stored
        time.sleep(0.1)


def remove(resource: Resource, made: dict[str, Json], admin: Admin) -> None:
    for stored in made.values():
        admin.remove(f"{resource.path(namespace(resource))}/{stored['metadata']['name']}")
    if resource.namespaced:
        admin.remove_namespace(namespace(resource))

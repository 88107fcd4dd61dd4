"""The tables of api-machinery: which resources there are, and which fields their objects have."""
import functools
import json
from pathlib import Path
from typing import Any, NamedTuple

TABLES = Path(__file__).parents[4] / "libs/api-machinery/src/main/resources/io/myriad/api/schema"


class Resource(NamedTuple):
    group: str
    version: str
    plural: str
    kind: str
    namespaced: bool
    definition: str = ""
    verbs: tuple[str, ...] = ()
    subresources: tuple[str, ...] = ()

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}" if self.group else self.version

    def path(self, namespace: str, *rest: str) -> str:
        """The path of the collection in `namespace`, and of what `rest` names below it."""
        start = f"/apis/{self.group}/{self.version}" if self.group else f"/api/{self.version}"
        return "/".join([start, *(["namespaces", namespace] if self.namespaced else []), self.plural, *rest])


@functools.cache
def definitions() -> dict[str, Any]:
    return json.loads((TABLES / "types.json").read_text())["types"]


@functools.cache
def resources() -> tuple[Resource, ...]:
    """All versions of all resources, the preferred version of each first."""
    table = json.loads((TABLES / "resources.json").read_text())
    order = {(group["name"], version): place for group in table["groups"] for place, version in enumerate(group["versions"])}
    found = [Resource(entry["group"], entry["version"], entry["resource"], entry["kind"], entry["namespaced"], entry["definition"],
                      tuple(entry["verbs"]), tuple(below["name"] for below in entry.get("subresources", [])))
             for entry in table["resources"]]
    return tuple(sorted(found, key=lambda resource: order[resource.group, resource.version]))


def resource(name: str) -> Resource:
    """The resource that `pods`, `events.events.k8s.io` or `cronjobs.v1.batch` names."""
    plural, _, rest = name.partition(".")
    for known in resources():
        if plural == known.plural and rest in ("", known.group, known.version, f"{known.version}.{known.group}"):
            return known
    version, _, group = rest.partition(".")
    if not group:
        raise ValueError(f"no such resource: {name}")
    return Resource(group, version, plural, "", True)  # a custom one, which is in no table

"""Runs kubeconform and kubectl-validate on the rendered revisions of a change."""
import json
import subprocess
from pathlib import Path

from framework.programs import PEERS, RunFailed
from revisions import COMMAND_SECONDS_MAX, TABLES, Change, go_module

LINTERS = ("kubeconform", "kubectl-validate")
# The newest version whose schemas kubectl-validate has built in.
BUILT_IN_VERSION = "1.30"
# kubectl-validate would ask the user's cluster for schemas, and then GitHub.
WITHOUT_NETWORK = ("unshare", "--map-root-user", "--net")
NUMBER_OR_STRING = ("io.k8s.apimachinery.pkg.util.intstr.IntOrString", "io.k8s.apimachinery.pkg.api.resource.Quantity")


def strict(schema: dict) -> dict:
    """Converts an OpenAPI schema to JSON Schema. It forbids unknown fields, and permits null as the API server does."""
    converted = {key: schema[key] for key in ("$ref", "required") if key in schema}
    converted |= {key: strict(schema[key]) for key in ("items", "additionalProperties") if key in schema}
    if "type" in schema:
        converted["type"] = [schema["type"], "null"]
    if "properties" in schema:
        converted |= {"properties": {name: strict(one) for name, one in schema["properties"].items()}, "additionalProperties": False}
    return converted


class Linters:
    def __init__(self, directory: Path) -> None:
        """Derives kubeconform's schemas from Kubernetes' OpenAPI document, and makes sure that both linters can reject something."""
        self.schemas = directory
        self.kubernetes, sources = go_module("k8s.io/kubernetes", "KUBERNETES")
        definitions = json.loads((sources / "api/openapi-spec/swagger.json").read_text())["definitions"]
        converted = {name: {"type": ["string", "number", "null"]} if name in NUMBER_OR_STRING else strict(one) for name, one in definitions.items()}
        directory.mkdir(parents=True, exist_ok=True)
        (directory / "all.json").write_text(json.dumps({"definitions": converted}))
        for name, definition in definitions.items():
            for kind in definition.get("x-kubernetes-group-version-kind", []):
                file = f"{kind['kind'].lower()}-{kind['group'].partition('.')[0]}-{kind['version']}.json".replace("--", "-")
                (directory / file).write_text(json.dumps({"$ref": f"{(directory / 'all.json').as_uri()}#/definitions/{name}"}))
        valid, misspelled = TABLES / "selector-old.yaml", directory / "misspelled.yaml"
        misspelled.write_text(valid.read_text().replace("image:", "imagee:"))
        for linter in LINTERS:
            if (errors := self.errors(linter, valid)) or "imagee" not in "".join(errors := self.errors(linter, misspelled)):
                raise RunFailed(f"{linter} does not tell a valid manifest from a misspelled one: {errors}")

    def errors(self, linter: str, file: Path) -> set[str]:
        flags = {"kubeconform": ["-strict", "-ignore-missing-schemas", "-output", "json",
                                 "-schema-location", f"{self.schemas}/{{{{.ResourceKind}}}}{{{{.KindSuffix}}}}.json"],
                 "kubectl-validate": ["--version", BUILT_IN_VERSION, "--output", "json"]}[linter]
        result = subprocess.run([*WITHOUT_NETWORK, PEERS / linter, *flags, file], env={"PATH": "/usr/bin:/bin", "KUBECONFIG": "/dev/null"},
                                capture_output=True, text=True, timeout=COMMAND_SECONDS_MAX, check=False)
        if not result.stdout.startswith("{"):
            raise RunFailed(f"{linter}: {result.stderr.strip()}")
        report = json.loads(result.stdout)
        if linter == "kubeconform":
            return {f"{one['kind']} {one['name']}: {one['msg']}" for one in report["resources"]}
        return {status["message"] for statuses in report.values() for status in statuses if status["status"] != "Success"}

    def catching(self, change: Change) -> list[str]:
        """Returns the linters that reject the new revision for the fault, and not the old one. Keeps all that they said."""
        files = {}
        for side, revision in (("old", change.old), ("new", change.new)):
            if revision:
                files[side] = change.directory / f"rendered-{side}.yaml"
                files[side].write_text(change.rendered(revision, self.kubernetes))
        errors = {linter: {side: sorted(self.errors(linter, file)) for side, file in files.items()} for linter in LINTERS}
        (change.directory / "linters.json").write_text(json.dumps(errors, indent=2) + "\n")
        return [linter for linter, sides in errors.items()
                if any(map(change.case.is_named_in, sides["new"])) and not any(map(change.case.is_named_in, sides.get("old", [])))]

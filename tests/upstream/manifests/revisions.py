"""Reads the tables in cases/, and extracts the revisions of a case from its project's repository."""
import itertools
import json
import os
import re
import shutil
import subprocess
import tempfile
import tomllib
from dataclasses import dataclass, field
from pathlib import Path

import yaml
from framework.programs import PEERS, RunFailed

TABLES = Path(__file__).resolve().with_name("cases")
COMMAND_SECONDS_MAX = 1800


@dataclass(frozen=True)
class Case:
    """A change. The tables describe the fields."""

    name: str
    project: str
    new: str
    old: str = ""
    repository: str = ""
    path: str = ""
    root: str = ""
    report: str = ""
    set: list[str] = field(default_factory=list)
    values: str = ""
    namespace: str = "default"
    helm: str = "helm"
    cluster: str = ""
    dependencies: dict[str, list[str]] | None = None
    finding: list[str] = field(default_factory=list)

    def is_named_in(self, text: str) -> bool:
        return all(re.search(expression, text, re.IGNORECASE) for expression in self.finding)


@dataclass(frozen=True)
class Change:
    """A case with its files."""

    case: Case
    directory: Path
    old: Path | None
    new: Path

    @property
    def is_chart(self) -> bool:
        return (self.new / "Chart.yaml").exists()

    def helm_flags(self) -> list[str]:
        values = self.new / self.case.values if self.case.values else TABLES / "default-values.yaml"
        return ["--namespace", self.case.namespace, "--values", str(values), *(word for one in self.case.set for word in ("--set", one))]

    def arguments(self) -> list[str]:
        """Returns the arguments of `myriad`."""
        return ["check", "manifests", str(self.new), *(["--old", str(self.old)] if self.old else []),
                *(["--release", self.case.project, *self.helm_flags()] if self.is_chart else []),
                *(["--cluster", str(TABLES / self.case.cluster)] if self.case.cluster else [])]

    def rendered(self, revision: Path, kubernetes: str) -> str:
        if self.is_chart:
            return output(PEERS / self.case.helm, "template", self.case.project, revision, "--include-crds", "--kube-version", kubernetes,
                          *self.helm_flags()).decode()
        return output(PEERS / "kubectl", "kustomize", revision).decode() if revision.is_dir() else revision.read_text()


def output(*command: str | Path, stdin: bytes = b"") -> bytes:
    result = subprocess.run(command, input=stdin, capture_output=True, timeout=COMMAND_SECONDS_MAX, check=False)
    if result.returncode:
        raise RunFailed(f"{Path(command[0]).name}: {result.stderr.decode(errors='replace').strip()}")
    return result.stdout


def go_module(name: str, variable: str) -> tuple[str, Path]:
    """Returns the version that a variable of build.sh gives to a Go module, and the module's directory."""
    version = re.search(rf"(?m)^{variable}=(\S+)", (TABLES.parents[1] / "build.sh").read_text())[1]
    return version, Path(json.loads(output("go", "mod", "download", "-json", f"{name}@v{version}"))["Dir"])


def failures() -> list[Case]:
    return [Case(name, name, **fields) for name, fields in tomllib.loads((TABLES / "failures.toml").read_text()).items()]


def releases() -> list[Case]:
    """Names each pair after its project and its new version."""
    cases = []
    for project, fields in tomllib.loads((TABLES / "releases.toml").read_text()).items():
        for (_, old), (tag, new) in itertools.pairwise(fields.pop("releases")):
            cases.append(Case(f"{project}-{tag.rpartition('-')[2].removeprefix('v')}", project, new, old, **fields))
    return cases


def confirmed() -> dict[str, str]:
    """Returns the pairs with true problems, each with the expression that these match."""
    rows = [line.split("\t") for line in (TABLES / "confirmed.tsv").read_text().splitlines() if line and not line.startswith("#")]
    for row in rows:
        if len(row) != 4 or not all(row) or row[2] not in ("yes", "no"):
            raise RunFailed(f"confirmed.tsv: {row[0]}: expected a pair, an expression, yes or no, and a reason, separated by tabs")
    return {row[0]: row[1] for row in rows}


class Repositories:
    """A directory with a repository in each OWNER/NAME."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory

    def clone_missing(self, cases: list[Case]) -> None:
        names = {name for case in cases for name in (case.repository, *(source[0] for source in (case.dependencies or {}).values())) if name}
        for name in sorted(names):
            if not (self.directory / name).exists():
                output("git", "clone", "--quiet", "--bare", f"https://github.com/{name}", self.directory / name)

    def export(self, repository: str, commit: str, path: str, target: Path) -> None:
        """Makes `target` a copy of a directory of the repository."""
        clone = self.directory / repository
        target.mkdir(parents=True)
        output("tar", "-x", "-C", target, stdin=output("git", "-C", clone, "archive", f"{commit}:{'' if path == '.' else path}"))

    def extract(self, case: Case, directory: Path) -> Change:
        """Replaces `directory`."""
        shutil.rmtree(directory, ignore_errors=True)
        directory.mkdir(parents=True)
        return Change(case, directory, self.revision(case, case.old, directory / "old") if case.old else None,
                      self.revision(case, case.new, directory / "new"))

    def revision(self, case: Case, commit: str, target: Path) -> Path:
        if not case.repository:
            return Path(shutil.copy(TABLES / commit, target.with_suffix(".yaml")))
        if case.path.endswith(".yaml"):
            with tempfile.TemporaryDirectory() as files:
                self.export(case.repository, commit, os.path.dirname(case.path), Path(files, "all"))
                return Path(shutil.copy(Path(files, "all", os.path.basename(case.path)), target.with_suffix(".yaml")))
        self.export(case.repository, commit, case.root or case.path, target)
        if case.dependencies is not None:
            self.vendor(target, case.dependencies)
        return target / Path(case.path).relative_to(case.root or case.path)

    def vendor(self, chart: Path, sources: dict[str, list[str]]) -> None:
        """Replaces a chart's remote dependencies by these sources, which lose their own."""
        metadata = yaml.safe_load((chart / "Chart.yaml").read_text())
        metadata["dependencies"] = [one | {"repository": "", "version": "*"} for one in metadata.get("dependencies", []) if one["name"] in sources]
        (chart / "Chart.yaml").write_text(yaml.safe_dump(metadata))
        (chart / "Chart.lock").unlink(missing_ok=True)
        for name, (repository, commit, path) in sources.items():
            self.export(repository, commit, path, chart / "charts" / name)
            self.vendor(chart / "charts" / name, {})

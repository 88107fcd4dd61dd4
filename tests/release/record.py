"""The record of the release tests, and the rules by which it permits a release."""
import hashlib
import json
import re
import subprocess
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from pathlib import Path

RECORD = "tests/release/record.json"
EXCEPTIONS = "tests/release/exceptions.tsv"
# In place of a test's name, this accepts whatever result a part has, or none.
WHOLE_PART = "*"
# Changes to these files do not outdate a result.
NOT_PRODUCT = re.compile(r"^(docs|tests|examples|tools/checks|\.ci)/|(^|/)src/test/|\.md$")

Figure = dict[str, float | str]
Exceptions = dict[str, dict[str, str]]
"""The reasons for which failures are accepted, by part and test."""


class ReleaseError(Exception):
    """A problem that the user can resolve, with a message that says how."""


@dataclass(frozen=True)
class Outcome:
    """What the commands of a part reported. A test that was skipped or did not run counts as failed."""

    passed: int
    failed: list[str] = field(default_factory=list)
    figures: dict[str, Figure] = field(default_factory=dict)


@dataclass(frozen=True)
class Result:
    """The outcome of a part, and the circumstances of its run."""

    version: str
    commit: str
    product: str
    date: str
    hardware: str
    seconds: int
    outcome: Outcome

    @property
    def tested(self) -> str:
        return f"{self.version}, commit {self.commit}"


def git(root: Path, *arguments: str) -> str:
    return subprocess.check_output(["git", "-c", "core.quotePath=false", *arguments], cwd=root, text=True)


def product_digest(root: Path) -> str:
    """Identifies the product's code in the last commit. Unlike the commit's ID, it is the same after the record is committed."""
    entries = [entry for entry in git(root, "ls-tree", "-r", "HEAD").splitlines() if not NOT_PRODUCT.search(entry.split("\t", 1)[1])]
    return hashlib.sha256("\n".join(entries).encode()).hexdigest()[:16]


def read(root: Path) -> dict[str, Result]:
    """Returns the results by part."""
    try:
        parts = json.loads((root / RECORD).read_text())
        return {name: Result(**{**result, "outcome": Outcome(**result["outcome"])}) for name, result in parts.items()}
    except FileNotFoundError:
        return {}
    except (ValueError, TypeError, KeyError, AttributeError) as problem:
        raise ReleaseError(f"{RECORD} is invalid ({problem}); restore it with git, or delete it to start again") from problem


def write(root: Path, results: dict[str, Result]) -> None:
    """Replaces the record atomically."""
    temporary = (root / RECORD).with_suffix(".new")
    temporary.write_text(json.dumps({name: asdict(result) for name, result in sorted(results.items())}, indent=2) + "\n")
    temporary.replace(root / RECORD)


def read_exceptions(root: Path) -> Exceptions:
    exceptions: Exceptions = {}
    for number, line in enumerate((root / EXCEPTIONS).read_text().splitlines(), 1):
        if line.strip() and not line.startswith("#"):
            fields = [text.strip() for text in line.split("\t")]
            if len(fields) != 3 or not all(fields):
                raise ReleaseError(f"{EXCEPTIONS}:{number}: expected a part, a test and a reason, separated by tabs")
            exceptions.setdefault(fields[0], {})[fields[1]] = fields[2]
    return exceptions


def objections(parts: Iterable[str], results: dict[str, Result], product: str, exceptions: Exceptions) -> list[str]:
    """Returns the reasons against releasing the product with this digest."""
    found = []
    for part in parts:
        accepted, result = exceptions.get(part, {}), results.get(part)
        if WHOLE_PART in accepted:
            continue
        if result is None:
            found.append(f"{part}: has not run")
        elif result.product != product:
            found.append(f"{part}: the product's code has changed since it ran, at commit {result.commit}")
        else:
            found += [f"{part}: failed: {test}" for test in result.outcome.failed if test not in accepted]
    return found

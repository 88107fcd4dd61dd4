"""The record of the release tests, and the rules by which it permits a release."""
import json
import re
import subprocess
from dataclasses import asdict, dataclass, field
from pathlib import Path

RECORD = "tests/release/record.json"
EXCEPTIONS = "tests/release/exceptions.tsv"
# In place of a test's name, this accepts whatever result a part has, or none.
WHOLE_PART = "*"
# The failures that stand for tests whose names are unknown.
INCOMPLETE = re.compile(r"exit code -?\d+|no test ran|.*: \d+ not run")

Figure = dict[str, float | str]
Exceptions = dict[str, dict[str, str]]
"""The reasons for which failures are accepted, by part and test."""


class ReleaseError(Exception):
    """A problem that the user can resolve, with a message that says how."""


@dataclass(frozen=True)
class Outcome:
    """
    What the commands of a part reported. A test that was skipped or did not run counts as failed.

    repeated: the tests that had failed before an interruption, and passed after it
    options: the flags of a benchmark that the environment can change, with the values that it ran with
    """

    passed: int
    failed: list[str] = field(default_factory=list)
    figures: dict[str, Figure] = field(default_factory=dict)
    repeated: list[str] = field(default_factory=list)
    options: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Attempt:
    """
    The outcome of one run of a part, and its circumstances.

    inputs: the digest of the files on which the part depends
    side_by_side: the parts that the runner ran at the same time
    """

    version: str
    commit: str
    inputs: str
    date: str
    hardware: str
    seconds: int
    outcome: Outcome
    side_by_side: list[str] = field(default_factory=list)


Record = dict[str, list[Attempt]]
"""For each part that has run, all attempts on the code that it last ran on, oldest first."""


def passed_when_repeated(attempts: list[Attempt]) -> list[str]:
    if any(map(INCOMPLETE.fullmatch, attempts[-1].outcome.failed)):
        return []
    earlier = {test for attempt in attempts for test in attempt.outcome.failed + attempt.outcome.repeated}
    return sorted(earlier - set(attempts[-1].outcome.failed))


def git(root: Path, *arguments: str) -> str:
    # In a session of its own, so that Ctrl-C does not cost a part that has just ended its result.
    return subprocess.check_output(["git", "-c", "core.quotePath=false", *arguments], cwd=root, text=True, start_new_session=True)


def read(root: Path) -> Record:
    try:
        parts = json.loads((root / RECORD).read_text())
        return {name: [Attempt(**{**attempt, "outcome": Outcome(**attempt["outcome"])}) for attempt in attempts]
                for name, attempts in parts.items() if attempts}
    except FileNotFoundError:
        return {}
    except (ValueError, TypeError, KeyError, AttributeError) as problem:
        raise ReleaseError(f"{RECORD} is invalid ({problem}); restore it with git, or delete it to start again") from problem


def add(root: Path, part: str, attempt: Attempt) -> None:
    """Adds an attempt, and drops the part's attempts on other code. Replaces the file atomically."""
    parts = read(root)
    parts[part] = [*(earlier for earlier in parts.get(part, []) if earlier.inputs == attempt.inputs), attempt]
    temporary = (root / RECORD).with_suffix(".new")
    temporary.write_text(json.dumps({name: list(map(asdict, attempts)) for name, attempts in sorted(parts.items())}, indent=2) + "\n")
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


def objections(digests: dict[str, str], parts: Record, exceptions: Exceptions) -> list[str]:
    """Returns the reasons against a release, given the digest of each part's current inputs. A part's last attempt decides."""
    found = []
    for part, digest in digests.items():
        accepted = exceptions.get(part, {})
        if WHOLE_PART in accepted:
            continue
        if part not in parts:
            found.append(f"{part}: has not run")
        elif (last := parts[part][-1]).inputs != digest:
            found.append(f"{part}: its code has changed since it ran, at commit {last.commit}")
        else:
            found += [f"{part}: failed: {test}" for test in last.outcome.failed if test not in accepted]
    return found

"""The record of the release tests, and the rules by which it permits a release."""
import json
import re
import subprocess
from dataclasses import asdict, dataclass, field
from pathlib import Path

RECORD = "tests/release/record.json"
# Exists while one part saves its result, which may be when another checks the working tree.
NEW_RECORD = "tests/release/record.new"
EXCEPTIONS = "tests/release/exceptions.tsv"
# Git's pathspecs for the code of a release: everything but the results and the manual.
CODE = (".", f":!{RECORD}", f":!{NEW_RECORD}", f":!{EXCEPTIONS}", ":!docs", ":!*.md")

Figure = dict[str, float | str]
Exceptions = dict[str, dict[str, str]]
"""The reasons for which failures are accepted, by part and test."""


class ReleaseError(Exception):
    """A problem that the user can resolve, with a message that says how."""


@dataclass(frozen=True)
class Outcome:
    """
    What a suite reported. A test that was skipped or did not run counts as failed.

    repeated: the tests that had failed before an interruption, and passed after it
    """

    passed: int
    failed: list[str] = field(default_factory=list)
    repeated: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class Measurement:
    """
    What a benchmark reported. It neither passes nor fails.

    remarks: what a reader of the figures must know, such as a missed goal
    error: why it did not finish; empty if it did
    options: the flags that the environment can change, with the values that it ran with
    """

    figures: dict[str, Figure]
    remarks: list[str] = field(default_factory=list)
    error: str = ""
    options: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Attempt:
    """
    The result of one run of a part, and its circumstances.

    side_by_side: the parts that the runner ran at the same time
    """

    version: str
    commit: str
    date: str
    hardware: str
    seconds: int
    outcome: Outcome | Measurement
    side_by_side: list[str] = field(default_factory=list)


Record = dict[str, list[Attempt]]
"""For each part that has run, all attempts of the latest version that ran it, oldest first."""


def git(root: Path, *arguments: str) -> str:
    # In a session of its own, so that Ctrl-C does not cost a part that has just ended its result.
    return subprocess.check_output(["git", "-c", "core.quotePath=false", *arguments], cwd=root, text=True, start_new_session=True)


def changes_since(root: Path, commit: str) -> list[str]:
    """Returns the files of code in which the working tree differs from a commit."""
    if not git(root, "rev-list", "--ignore-missing", "--no-walk", commit):
        return ["an unknown way, since this clone lacks that commit"]
    return (git(root, "diff", "--name-only", commit, "--", *CODE) + git(root, "ls-files", "--others", "--exclude-standard", "--", *CODE)).splitlines()


def read(root: Path) -> Record:
    def attempt(fields: dict) -> Attempt:
        kind = Measurement if "figures" in fields["outcome"] else Outcome
        return Attempt(**{**fields, "outcome": kind(**fields["outcome"])})

    try:
        return {name: list(map(attempt, attempts)) for name, attempts in json.loads((root / RECORD).read_text()).items() if attempts}
    except FileNotFoundError:
        return {}
    except (ValueError, TypeError, KeyError, AttributeError) as problem:
        raise ReleaseError(f"{RECORD} is invalid ({problem}); restore it with git, or delete it to start again") from problem


def as_text(parts: Record) -> str:
    """Gives each figure one line, so that a diff shows its name beside its numbers."""
    text = json.dumps({name: list(map(asdict, attempts)) for name, attempts in sorted(parts.items())}, indent=2)
    return re.sub(r"\n {12}|\n {10}(?=})", " ", text) + "\n"


def add(root: Path, part: str, attempt: Attempt) -> None:
    """Adds an attempt, and drops the part's attempts of other versions. Replaces the file atomically."""
    parts = read(root)
    parts[part] = [*(earlier for earlier in parts.get(part, []) if earlier.version == attempt.version), attempt]
    temporary = root / NEW_RECORD
    temporary.write_text(as_text(parts))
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


def failures(parts: list[str], attempts: Record, exceptions: Exceptions) -> list[str]:
    """Returns the failures without an exception in the last attempts of some suites."""
    return [f"{part}: failed: {test}" for part in parts if part in attempts
            for test in attempts[part][-1].outcome.failed if test not in exceptions.get(part, {})]


def not_run_on_this_code(root: Path, parts: list[str], attempts: Record) -> dict[str, str]:
    """Returns those of some parts whose last attempt did not test the working tree, each with the reason."""
    reasons = {}
    for part in parts:
        if part not in attempts:
            reasons[part] = "has not run"
        elif changed := changes_since(root, attempts[part][-1].commit):
            reasons[part] = f"has not run on this code, which differs from commit {attempts[part][-1].commit} in {changed[0]}"
    return reasons

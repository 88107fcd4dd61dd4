"""Runs parts, and records each attempt as soon as it has ended."""
import concurrent.futures
import datetime
import fcntl
import os
import platform
import shutil
import threading
import time
from collections.abc import Callable
from pathlib import Path

import poms
import record
from parts import Part
from record import Attempt, Measurement, Outcome, ReleaseError
from workspace import Workspace, say

FAILURES_SHOWN = 10
# Each has a cluster and a few clients, which two cores serve while most of them wait.
SIDE_BY_SIDE_MAX = 5
DIRECTORY = "target/release"


def hardware() -> str:
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    return f"{cores} {platform.machine().replace('_', '-')} cores, {memory:.0f} GiB, {platform.system()}"


def clean_commit(root: Path) -> str:
    if changed := record.changes_since(root, "HEAD"):
        raise ReleaseError(f"there are uncommitted changes, such as {changed[0]}; commit them, so that the results have a commit")
    return record.git(root, "rev-parse", "--short=8", "HEAD").strip()


def summary(outcome: Outcome | Measurement) -> list[str]:
    """Returns a line with the counts, and one for each failure or remark."""
    if isinstance(outcome, Outcome):
        return [f"{outcome.passed} passed, {len(outcome.failed)} failed", *outcome.failed[:FAILURES_SHOWN]]
    return [f"{len(outcome.figures)} figures" + (f", unfinished ({outcome.error})" if outcome.error else ""), *outcome.remarks[:FAILURES_SHOWN]]


def groups(parts: dict[str, Part], jobs: int) -> list[dict[str, Part]]:
    """Returns the parts that mostly wait as one group, in the place of the first, and each other part as its own."""
    found: dict[str, dict[str, Part]] = {}
    for name, part in parts.items():
        found.setdefault("" if part.mostly_waits and jobs > 1 else name, {})[name] = part
    return list(found.values())


class Runner:
    """
    recorded: called after the record has changed
    interrupted: ends the commands of all parts when it is set; `run` then raises KeyboardInterrupt
    """

    def __init__(self, root: Path, recorded: Callable[[], None], interrupted: threading.Event) -> None:
        self.root = root
        self.recorded = recorded
        self.interrupted = interrupted
        self.lock = threading.Lock()
        # For each running part, the others that have run beside it.
        self.running: dict[str, set[str]] = {}

    def run(self, parts: dict[str, Part], jobs: int = SIDE_BY_SIDE_MAX) -> bool:
        """Returns whether all parts could run. One that cannot does not stop the others."""
        (self.root / DIRECTORY).mkdir(parents=True, exist_ok=True)
        with (self.root / DIRECTORY / "lock").open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise ReleaseError("the release tests are already running in this checkout") from None
            ordered = groups(parts, jobs)
            return all([self.run_group(f"[{number}/{len(ordered)}]", group, jobs) for number, group in enumerate(ordered, 1)])

    def run_group(self, position: str, parts: dict[str, Part], jobs: int) -> bool:
        prepared = {}
        for name, part in parts.items():
            say(f"{position} {name}: {part.title}")
            try:
                prepared[name] = self.prepare(name, part)
            except ReleaseError as problem:
                say(f"  {name}: no result: {problem}")
        with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
            futures = [pool.submit(self.run_part, name, parts[name], *arguments) for name, arguments in prepared.items()]
        return sum(future.result() for future in futures) == len(parts)

    def prepare(self, name: str, part: Part) -> tuple[Workspace, str]:
        """Builds what a part needs, while no part runs. Returns its workspace and the commit that it tests."""
        commit, directory = clean_commit(self.root), self.root / DIRECTORY / name
        # Intermediate results are kept only for an interrupted run of the same code.
        started = [file.name.removeprefix("unfinished-") for file in directory.glob("unfinished-*")]
        if started and not record.changes_since(self.root, started[0]):
            commit = started[0]
        else:
            shutil.rmtree(directory, ignore_errors=True)
        work = Workspace(self.root, directory, self.interrupted)
        (directory / f"unfinished-{commit}").touch()
        if part.peers:
            work.prepare("tests/upstream/build.sh", *part.peers)
        if part.needs_command:
            work.prepare("./myriad", "build")
        return work, commit

    def run_part(self, name: str, part: Part, work: Workspace, commit: str) -> bool:
        try:
            work.raise_if_interrupted()
            attempt = self.attempt(name, part, work, commit)
            with self.lock:
                record.add(self.root, name, attempt)
                self.recorded()
        except ReleaseError as problem:
            say(f"  {name}: no result: {problem}")
            return False
        except BaseException:
            self.interrupted.set()
            raise
        counts, *details = summary(attempt.outcome)
        say("\n    ".join([f"  {name}: {counts}, in {attempt.seconds} s", *details]))
        return not (isinstance(attempt.outcome, Measurement) and attempt.outcome.error)

    def attempt(self, name: str, part: Part, work: Workspace, commit: str) -> Attempt:
        # It has the seconds that the interrupted runs of this attempt have taken.
        unfinished = work.directory / f"unfinished-{commit}"
        start = time.monotonic() - int(unfinished.read_text() or 0)
        with self.lock:
            for others in self.running.values():
                others.add(name)
            self.running[name] = set(self.running)
        try:
            outcome = part.run(work)
        finally:
            seconds = round(time.monotonic() - start)
            unfinished.write_text(str(seconds))
            with self.lock:
                beside = sorted(self.running.pop(name))
        unfinished.unlink()
        if changed := record.changes_since(self.root, commit):
            raise ReleaseError(f"{changed[0]} changed during the run; to edit meanwhile, run the release tests in another clone")
        return Attempt(poms.setting(self.root, "revision"), commit, datetime.date.today().isoformat(), hardware(), seconds, outcome, beside)

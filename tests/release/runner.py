"""Runs parts, and records the result of each as soon as it has one."""
import datetime
import os
import platform
import re
import shutil
import time
from collections.abc import Callable
from pathlib import Path

import record
from parts import Part
from record import ReleaseError, Result
from workspace import Workspace

FAILURES_SHOWN = 10


def hardware() -> str:
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    return f"{cores} {platform.machine().replace('_', '-')} cores, {memory:.0f} GiB, {platform.system()}"


def version(root: Path) -> str:
    return re.findall(r"<revision>(.*)</revision>", (root / "pom.xml").read_text())[0]


def require_committed_product(root: Path) -> None:
    paths = record.git(root, "diff", "--name-only", "HEAD") + record.git(root, "ls-files", "--others", "--exclude-standard")
    if changed := [path for path in paths.splitlines() if not record.NOT_PRODUCT.search(path)]:
        raise ReleaseError(f"the product has uncommitted changes, such as {changed[0]}; commit them, so that the results have a commit")


def run_part(root: Path, name: str, part: Part) -> Result:
    require_committed_product(root)
    product, commit = record.product_digest(root), record.git(root, "rev-parse", "--short=8", "HEAD").strip()
    directory = root / "target/release" / name
    # Intermediate results are kept only for an interrupted run of the same code.
    unfinished = directory / f"unfinished-{product}"
    if not unfinished.exists():
        shutil.rmtree(directory, ignore_errors=True)
    work = Workspace(root, directory)
    unfinished.touch()
    if part.peers:
        work.prepare("tests/upstream/build.sh", *part.peers)
    start = time.monotonic()
    outcome = part.run(work)
    unfinished.unlink()
    require_committed_product(root)
    if record.product_digest(root) != product:
        raise ReleaseError("the product's code changed during the run")
    return Result(version(root), commit, product, datetime.date.today().isoformat(), hardware(), round(time.monotonic() - start), outcome)


def outdated(root: Path, parts: dict[str, Part]) -> dict[str, Part]:
    """Returns the parts that have no result for the product's current code."""
    results, product = record.read(root), record.product_digest(root)
    return {name: part for name, part in parts.items() if name not in results or results[name].product != product}


def run_parts(root: Path, parts: dict[str, Part], recorded: Callable[[], None]) -> bool:
    """Returns whether all parts could run. One that cannot does not stop the others."""
    complete = True
    for number, (name, part) in enumerate(parts.items(), 1):
        print(f"[{number}/{len(parts)}] {name}: {part.title}", flush=True)
        try:
            result = run_part(root, name, part)
        except ReleaseError as problem:
            print(f"  no result: {problem}", flush=True)
            complete = False
            continue
        record.write(root, record.read(root) | {name: result})
        recorded()
        print(f"  {result.outcome.passed} passed, {len(result.outcome.failed)} failed, in {result.seconds} s",
              *result.outcome.failed[:FAILURES_SHOWN], sep="\n    ", flush=True)
    return complete

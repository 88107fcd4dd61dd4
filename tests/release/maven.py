"""Runs some of Myriad's own JUnit tests as a part."""
import shutil
from pathlib import Path

import inventory
import outputs
import reports
from inventory import Selection
from record import Outcome
from workspace import Workspace


def latest(kept: Path) -> list[reports.Case]:
    """Returns the cases of each class from the last command that has reported it."""
    directories = {reports.class_of(report): report.parent for report in sorted(kept.glob("*/*.xml"))}
    return list(reports.cases(report for report in sorted(kept.glob("*/*.xml")) if report.parent == directories[reports.class_of(report)]))


def run(work: Workspace, selection: Selection, *arguments: str) -> Outcome:
    """
    Runs the selected tests, apart from the classes that an interrupted run has finished. Their failures stand. A failure in a class
    that has to run again is noted as repeated. A selected test without a report has failed.
    """
    tests, kept = selection.of(inventory.discover(work.root)), work.directory / "reports"
    unfinished = {case.top_level_class for case in reports.missing(tests, latest(kept))}
    finished = sorted({test.top_level_class for test in tests} - unfinished)
    directory = kept / f"{len(list(kept.glob('*'))):04}"
    directory.mkdir(parents=True)
    for report in reports.files(work.root):
        report.unlink()
    try:
        exit_code = work.run(".ci/with-docker", "./mvnw", "--batch-mode", "--no-transfer-progress", "-Dmaven.test.failure.ignore",
                             *selection.arguments(without=finished), *arguments, "verify").exit_code if unfinished else 0
    finally:
        for report in reports.files(work.root):
            shutil.copy(report, directory)
    cases = latest(kept)
    outcome = outputs.tally((case.name, not case.problem) for case in cases + reports.missing(tests, cases))
    # The logs also have the failures of a run that was killed before it could keep its reports.
    earlier = {case.name for case in reports.cases(kept.glob("*/*.xml")) if case.problem} | reports.failures_in_log(work.logs())
    # Unlike other suites, Maven does not exit with an error because of a failed test.
    failed = outcome.failed + ([f"exit code {exit_code}"] if exit_code else [])
    return outputs.confirmed(Outcome(outcome.passed, failed, repeated=sorted(earlier - set(failed))), exit_code)

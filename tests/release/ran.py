#!/usr/bin/env python3
"""The last step of .ci/run: fails unless each test that CI selects has a report that shows it passed, and a part of the release
selects each other test. A test may be skipped if exceptions.tsv lists it for the part "ci".
"""
import sys
from pathlib import Path

import inventory
import record
import reports
from parts import PARTS


def objections(root: Path, tests: list[inventory.Test]) -> list[str]:
    if not tests:
        return ["JUnit has discovered no test"]
    methods = {(test.top_level_class, method) for test in tests for method in (test.method, "")}
    # A module keeps the report of a class that has moved to another one.
    places = {(root / test.module, test.top_level_class) for test in tests}
    files = [file for file in reports.files(root) + reports.files(root, "failsafe") if (file.parents[2], reports.class_of(file)) in places]
    cases = [case for case in reports.cases(files) if (case.top_level_class, case.method) in methods]
    accepted = record.read_exceptions(root).get("ci", {})
    return sorted({f"{case.name}: {case.problem}" for case in cases + reports.missing(tests, cases)
                   if case.problem and not (case.skipped and case.name in accepted)})


def never_run(root: Path, tests: list[inventory.Test]) -> list[str]:
    selected = [inventory.run_by_ci(root, tests), *(part.tests.of(tests) for part in PARTS.values() if part.tests)]
    return sorted(f"{test.top_level_class}.{test.method}" for test in set(tests).difference(*selected))


def main() -> None:
    root = Path(__file__).resolve().parents[2]
    tests = inventory.discover(root, with_examples=True)
    if found := never_run(root, tests):
        sys.exit("\n  ".join(["ran: neither CI nor a part of the release runs these tests. Check the names of their classes, and their tags:", *found]))
    selected = inventory.run_by_ci(root, tests)
    if found := objections(root, selected):
        sys.exit("\n  ".join([f"ran: these tests have not passed. Provide what a skipped one needs, or list it in {record.EXCEPTIONS}:", *found]))
    print(f"ran: all {len(selected):,} test methods of CI have passed")


if __name__ == "__main__":
    try:
        main()
    except record.ReleaseError as error:
        sys.exit(f"ran: {error}")

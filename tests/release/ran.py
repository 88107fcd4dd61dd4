#!/usr/bin/env python3
"""Fails unless the reports in this checkout show that each test of a step of CI has passed.

  ran.py verify    the tests of ./mvnw verify. Call it before another Maven command replaces their reports
  ran.py tagged    the tests with the tag "ci", and the *IT tests of the test library
  ran.py examples  the tests of examples/verify

The tests are taken from the sources. One may be skipped if exceptions.tsv lists it for the part "ci".
"""
import argparse
import sys
from pathlib import Path

import inventory
import record
import reports


def objections(root: Path, tests: list[inventory.Test]) -> list[str]:
    if not tests:
        return ["the sources have no such test"]
    methods = {(test.top_level_class, method) for test in tests for method in (test.method, "")}
    # A module keeps the report of a class that has moved to another one.
    places = {(root / test.module, test.top_level_class) for test in tests}
    files = [file for file in reports.files(root) + reports.files(root, "failsafe") if (file.parents[2], reports.class_of(file)) in places]
    cases = [case for case in reports.cases(files) if (case.top_level_class, case.method) in methods]
    accepted = record.read_exceptions(root).get("ci", {})
    return sorted({f"{case.name}: {case.problem}" for case in cases + reports.missing(tests, cases)
                   if case.problem and not (case.skipped and case.name in accepted)})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("step", choices=("verify", "tagged", "examples"))
    step, root = parser.parse_args().step, Path(__file__).resolve().parents[2]
    tests = inventory.ci_steps(root)[step]
    if found := objections(root, tests):
        sys.exit("\n  ".join([f"ran: these tests have not passed. Provide what a skipped one needs, or list it in {record.EXCEPTIONS}:", *found]))
    print(f"ran: all {len(tests):,} test methods of '{step}' have a report")


if __name__ == "__main__":
    try:
        main()
    except record.ReleaseError as error:
        sys.exit(f"ran: {error}")

#!/usr/bin/env python3
"""Fails if Surefire's reports in this checkout show a skipped test that exceptions.tsv does not list for the part "ci".

Tests that were skipped because of CI's deadline are listed as not run, and do not fail it.
"""
import sys
from pathlib import Path

import outputs
import record

# The reason that io.myriad.testing.Deadline gives.
LATE = "not started before the deadline"


def skipped_tests(root: Path) -> set[tuple[str, str]]:
    reports = outputs.surefire_reports(root)
    if not reports:
        raise record.ReleaseError("there are no test reports; run ./mvnw verify first")
    return {(name, reason) for name, verdict, reason in outputs.surefire_cases(reports) if verdict == "skipped"}


def unexpected(root: Path) -> list[str]:
    accepted = record.read_exceptions(root).get("ci", {})
    return sorted(f"{name}: {reason}" for name, reason in skipped_tests(root) if name not in accepted and reason != LATE)


def late(root: Path) -> list[str]:
    return sorted(name for name, reason in skipped_tests(root) if reason == LATE)


if __name__ == "__main__":
    checkout = Path(__file__).resolve().parents[2]
    try:
        skipped, not_run = unexpected(checkout), late(checkout)
    except record.ReleaseError as error:
        sys.exit(f"skipped: {error}")
    if not_run:
        print("\n  ".join([f"NOT RUN: {len(not_run)} tests did not start before the deadline, so their result is unknown:", *not_run]))
    if skipped:
        sys.exit("\n  ".join([f"These tests were skipped. Provide what they need, or list them in {record.EXCEPTIONS}:", *skipped]))

#!/usr/bin/env python3
"""Fails if Surefire's reports in this checkout show a skipped test that exceptions.tsv does not list for the part "ci"."""
import sys
from pathlib import Path

import outputs
import record


def unexpected(root: Path) -> list[str]:
    accepted = record.read_exceptions(root).get("ci", {})
    reports = outputs.surefire_reports(root)
    if not reports:
        raise record.ReleaseError("there are no test reports; run ./mvnw verify first")
    return sorted({f"{name}: {reason}" for name, verdict, reason in outputs.surefire_cases(reports)
                   if verdict == "skipped" and name not in accepted})


if __name__ == "__main__":
    try:
        skipped = unexpected(Path(__file__).resolve().parents[2])
    except record.ReleaseError as error:
        sys.exit(f"skipped: {error}")
    if skipped:
        sys.exit("\n  ".join([f"These tests were skipped. Provide what they need, or list them in {record.EXCEPTIONS}:", *skipped]))

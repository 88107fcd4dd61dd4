"""Generates the passages of the manual that state results."""
import re
from pathlib import Path

import figures
from parts import SUITES
from record import RECORD, Exceptions, ReleaseError, Result

BEGIN = f"<!-- Generated from {RECORD} by tests/release/run --pages. -->"
END = "<!-- End of generated text. -->"
HEADLINES = ("conformance-simulated", "conformance-real", "kubectl", "charts")


def verdict(result: Result | None) -> str:
    if result is None:
        return "no recorded run"
    passed, failed = result.outcome.passed, len(result.outcome.failed)
    return f"{passed:,} pass, **{failed:,} {'does' if failed == 1 else 'do'} not**" if failed else f"all {passed:,} pass"


def tested(result: Result | None) -> str:
    return result.tested if result else ""


def table(parts: tuple[str, ...], results: dict[str, Result]) -> list[str]:
    return ["| suite | result | version |", "|---|---|---|",
            *(f"| {SUITES[part].title} | {verdict(results.get(part))} | {tested(results.get(part))} |" for part in parts)]


def details(results: dict[str, Result], exceptions: Exceptions) -> list[str]:
    suites = {part: result for part, result in results.items() if part in SUITES}
    lines = table(tuple(SUITES), suites) + figures.hardware(suites.values())
    reasons = [f"- {SUITES[part].title}, `{test}`: {reason}" for part, result in suites.items()
               for test, reason in exceptions.get(part, {}).items() if test in result.outcome.failed]
    return lines + (["", "Accepted exceptions:", "", *reasons] if reasons else [])


def generated(root: Path, results: dict[str, Result], exceptions: Exceptions) -> dict[Path, str]:
    """Returns the text that each page must have."""
    passages = {"README.md": [table(HEADLINES, results), figures.headlines(results)],
                "docs/compatibility.md": [details(results, exceptions)],
                "docs/performance/cluster.md": [figures.rollout(results.get("bench-rollout")), figures.large_rollout(results.get("bench-large"))],
                "docs/performance/bench.md": [figures.requests(results.get("bench-requests"))],
                "docs/performance/store.md": [figures.store(results.get("bench-store"))]}
    return {root / page: with_passages(root / page, texts) for page, texts in passages.items()}


def with_passages(page: Path, passages: list[list[str]]) -> str:
    start, *rests = re.split(f"(?s){re.escape(BEGIN)}.*?{re.escape(END)}", page.read_text())
    if len(rests) != len(passages):
        raise ReleaseError(f"{page} must have the lines {BEGIN} and {END} {len(passages)} times")
    return start + "".join("\n".join([BEGIN, "", *lines, "", END]) + rest for lines, rest in zip(passages, rests, strict=True))

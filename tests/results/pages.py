"""Generates the passages of the manual that state results."""
import re
from pathlib import Path

from parts import BENCHMARKS, SUITES
from record import RECORD, Exceptions, Figure, ReleaseError, Result

BEGIN = f"<!-- Generated from {RECORD} by tests/release --pages. -->"
END = "<!-- End of generated text. -->"
HEADLINES = ("conformance-simulated", "conformance-real", "kubectl", "charts")


def verdict(result: Result | None) -> str:
    if result is None:
        return "no recorded run"
    passed, failed = result.outcome.passed, len(result.outcome.failed)
    return f"{passed:,} pass, **{failed:,} {'does' if failed == 1 else 'do'} not**" if failed else f"all {passed:,} pass"


def tested(result: Result | None) -> str:
    return f"{result.version}, commit {result.commit}" if result else ""


def table(parts: tuple[str, ...], results: dict[str, Result]) -> list[str]:
    return ["| suite | result | version |", "|---|---|---|",
            *(f"| {SUITES[part].title} | {verdict(results.get(part))} | {tested(results.get(part))} |" for part in parts)]


def details(results: dict[str, Result], exceptions: Exceptions) -> list[str]:
    suites = {part: result for part, result in results.items() if part in SUITES}
    lines = table(tuple(SUITES), suites)
    if hardware := sorted({result.hardware for result in suites.values()}):
        lines += ["", f"Hardware: {'; '.join(hardware)}."]
    reasons = [f"- {SUITES[part].title}, `{test}`: {reason}" for part, result in suites.items()
               for test, reason in exceptions.get(part, {}).items() if test in result.outcome.failed]
    return lines + (["", "Accepted exceptions:", "", *reasons] if reasons else [])


def number(figure: Figure, key: str) -> str:
    """Formats a figure's value, upstream's value or the ratio as `myriad bench` does; empty if it has none."""
    if key not in figure:
        return ""
    value = float(figure[key])
    digits = 0 if value >= 10 or value.is_integer() else 1 if value >= 1 else 2
    return f"{value:,.{digits}f} {'' if key == 'ratio' else figure['unit']}".strip()


def conditions(result: Result) -> str:
    return f"version {tested(result)}, on {result.hardware}"


def rollout_table(result: Result | None) -> list[str]:
    if result is None:
        return [f"There is {verdict(result)}."]
    return ["| quantity | Myriad | real programs with KWOK | ratio |", "|---|---|---|---|",
            *(f"| {name.partition(': ')[2]} | {' | '.join(number(figure, key) for key in ('value', 'upstream', 'ratio'))} |"
              for name, figure in result.outcome.figures.items()),
            "", f"Measured with all services in one process; {conditions(result)}."]


def rollout_headline(result: Result | None) -> list[str]:
    figures = result.outcome.figures if result and not result.outcome.failed else {}
    time, memory = figures.get("rollout: all pods ready", {}), figures.get("rollout: memory, all pods ready", {})
    if result is None or "ratio" not in time or "ratio" not in memory:
        return [f"There is no complete recorded run of {BENCHMARKS['bench-rollout'].title}."]
    return [f"With all services in one process, [10,000 pods on 1,000 nodes](docs/performance/cluster.md) are ready in {number(time, 'value')}:",
            f"{number(time, 'ratio')} times as fast as on the real control plane with KWOK, in {number(memory, 'value')} instead of "
            f"{number(memory, 'upstream')}", f"({conditions(result)})."]


def generated(root: Path, results: dict[str, Result], exceptions: Exceptions) -> dict[Path, str]:
    """Returns the text that each page must have."""
    rollout = results.get("bench-rollout")
    passages = {"README.md": [table(HEADLINES, results), rollout_headline(rollout)],
                "docs/compatibility.md": [details(results, exceptions)],
                "docs/performance/cluster.md": [rollout_table(rollout)]}
    return {root / page: with_passages(root / page, texts) for page, texts in passages.items()}


def with_passages(page: Path, passages: list[list[str]]) -> str:
    start, *rests = re.split(f"(?s){re.escape(BEGIN)}.*?{re.escape(END)}", page.read_text())
    if len(rests) != len(passages):
        raise ReleaseError(f"{page} must have the lines {BEGIN} and {END} {len(passages)} times")
    return start + "".join("\n".join([BEGIN, "", *lines, "", END]) + rest for lines, rest in zip(passages, rests, strict=True))

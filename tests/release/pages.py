"""Generates the passages of the manual that state results."""
import re
from pathlib import Path

import figures
import public_operators
from parts import SUITES
from record import RECORD, Attempt, Exceptions, Record, ReleaseError

BEGIN = f"<!-- Generated from {RECORD} by tests/release/run --pages. -->"
END = "<!-- End of generated text. -->"
TWO_PROCESSES = "the API server and the store in separate processes"
REPLICATED = "three store members, one simulator and two of each other service"
STANDBYS = "each service in its own process, and two controllers and two schedulers"


def failed_earlier(attempts: list[Attempt]) -> set[str]:
    """Returns the tests that failed on the version, but are not among the failures of its last attempt."""
    return {test for attempt in attempts for test in attempt.outcome.failed + attempt.outcome.repeated} - set(attempts[-1].outcome.failed)


def verdict(attempts: list[Attempt]) -> str:
    if not attempts:
        return "no recorded run"
    passed, failed, earlier = attempts[-1].outcome.passed, len(attempts[-1].outcome.failed), len(failed_earlier(attempts))
    text = "1 passes" if passed == 1 else f"{passed:,} pass" if failed else f"all {passed:,} pass"
    text += f", **{failed:,} {'does' if failed == 1 else 'do'} not**" if failed else ""
    return text + (f"; **{earlier:,} failed earlier**" if earlier else "")


def listed(heading: str, items: list[str]) -> list[str]:
    return ["", heading, "", *(f"- {item}" for item in items)] if items else []


def table(parts: tuple[str, ...], record: Record) -> list[str]:
    failed = [f"{SUITES[part].title}, at commit {attempt.commit}: {', '.join(f'`{test}`' for test in tests)}"
              for part in parts for attempt in record.get(part, []) if (tests := attempt.outcome.failed + attempt.outcome.repeated)]
    return ["| suite | result | version |", "|---|---|---|",
            *(figures.row(SUITES[part].title, verdict(record.get(part, [])), figures.tested(record[part]) if part in record else "")
              for part in parts),
            *listed("Tests that failed on these versions, by attempt:", failed)]


def conformance(record: Record) -> list[str]:
    simulated, real = (verdict(record.get(part, [])) for part in ("conformance-simulated", "conformance-real"))
    return [f"Of Kubernetes' conformance tests that run on simulated nodes, {simulated}. Of those that need containers, {real} on real nodes."]


def details(record: Record, exceptions: Exceptions) -> list[str]:
    suites = {part: attempts for part, attempts in record.items() if part in SUITES}
    reasons = [f"{SUITES[part].title}, `{test}`: {reason}" for part, attempts in suites.items()
               for test, reason in exceptions.get(part, {}).items() if test in attempts[-1].outcome.failed]
    return [*table(tuple(SUITES), suites), *figures.hardware(attempts[-1] for attempts in suites.values()),
            *listed("Accepted exceptions:", reasons)]


def operator_reports(attempts: list[Attempt]) -> list[str]:
    if not attempts:
        return [figures.NO_RUN]
    reports = attempts[-1].outcome.figures
    circumstances = figures.circumstances(attempts, "`tests/upstream/operator-reports/run`")
    if not reports:
        return ["The last run has no results.", *circumstances]

    def rate(key: str, value: str, *groups: str) -> str:
        values = [report[key] for report in reports.values() if report["group"] in groups]
        return f"{values.count(value)} of {len(values)}"

    return [f"Of public bug reports that were chosen before any was tried, **the first attempt found {rate('first_attempt', 'found', 'further')}**.",
            f"With rules that were added for its misses, this version finds {rate('bug', 'found', 'further')}, and {rate('bug', 'found', 'known')} "
            "that the checks were designed for.",
            f"With the bug corrected, {rate('twin', 'safe', 'known', 'further')} operators are `safe`.",
            "The reports are model-labelled, and [their logic was rebuilt](../tests/upstream/operator-reports/README.md) in small operators, with",
            "samples that reach it. The original operators were not run.",
            *listed("Not found:", [f"[{name}](https://github.com/{name})" for name, report in reports.items() if report["bug"] != "found"]),
            *circumstances]


def generated(root: Path, record: Record, exceptions: Exceptions) -> dict[Path, str]:
    """Returns the text that each page must have."""
    def of(part: str) -> list[Attempt]:
        return record.get(part, [])

    passages = {"README.md": [figures.headlines(record), conformance(record)],
                "docs/compatibility.md": [details(record, exceptions)],
                "docs/check-manifests.md": [[*figures.manifest_failures(of("manifests-failures")), "",
                                             *figures.manifest_releases(of("manifests-releases")), "",
                                             *figures.manifest_commits(of("manifests-commits")), "",
                                             *figures.manifest_times(of("bench-manifests"))]],
                "docs/check-operator.md": [operator_reports(of("operator-reports")),
                                           figures.table(of("operators-public"), *public_operators.VERDICT_TABLE),
                                           figures.table(of("bench-operator"), *public_operators.TIME_TABLE)],
                "docs/origin.md": [figures.loads(of("bench-techniques"), TWO_PROCESSES, "heartbeat"),
                                   figures.loads(of("bench-techniques"), TWO_PROCESSES, "bookmarks"),
                                   figures.loads(of("bench-production"), figures.ONE_PROCESS, "describe"),
                                   figures.scheduler(of("bench-scheduler"))],
                "docs/performance/cluster.md": [figures.charted_rollout(of("bench-rollout")),
                                                figures.rollout(of("bench-rollout-bare")),
                                                figures.loads(of("bench-production"), figures.ONE_PROCESS, "rollout"),
                                                figures.day(of("bench-day")),
                                                figures.compared_day(of("bench-day-compare")),
                                                figures.loads(of("bench-production-separate"), STANDBYS, "rollout", "handover"),
                                                figures.loads(of("bench-large"), figures.ONE_PROCESS, "rollout"),
                                                figures.clusterloader(of("clusterloader"))],
                "docs/performance/failover.md": [figures.loads(of("bench-full"), REPLICATED, "upgrade"),
                                                 figures.loads(of("bench-upgrade"), REPLICATED, "upgrade"),
                                                 figures.compared_upgrade(of("bench-upgrade-compare"))],
                "docs/performance/bench.md": [figures.storms(of("bench-storm"), REPLICATED, "value"),
                                              figures.storms(of("bench-storm-compare"), figures.ONE_PROCESS, "value", "upstream"),
                                              figures.requests(of("bench-requests")), figures.matrix(of("bench-matrix")),
                                              figures.matrix(of("bench-matrix-confirming")), figures.custom_resources(of("bench-custom"))],
                "docs/performance/store.md": [figures.store(of("bench-store"))]}
    return {root / page: with_passages(root / page, texts) for page, texts in passages.items()}


def with_passages(page: Path, passages: list[list[str]]) -> str:
    start, *rests = re.split(f"(?s){re.escape(BEGIN)}.*?{re.escape(END)}", page.read_text())
    if len(rests) != len(passages):
        raise ReleaseError(f"{page} must have the lines {BEGIN} and {END} {len(passages)} times")
    return start + "".join("\n".join([BEGIN, "", *lines, "", END]) + rest for lines, rest in zip(passages, rests, strict=True))

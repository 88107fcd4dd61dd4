"""Reads the outcome of each suite, and the figures of each benchmark, from what it prints or writes."""
import collections
import dataclasses
import json
import re
from collections.abc import Iterable

import reports
from record import Figure, Measurement, Outcome


def tally(tests: Iterable[tuple[str, bool]]) -> Outcome:
    """Counts pairs of a test's name and whether it passed."""
    results = list(tests)
    return Outcome(sum(passed for _, passed in results), sorted({name for name, passed in results if not passed}))


def confirmed(outcome: Outcome, exit_code: int) -> Outcome:
    """Adds a failure if a suite names none although it ended with an error or ran nothing."""
    if outcome.failed or (exit_code == 0 and outcome.passed):
        return outcome
    return dataclasses.replace(outcome, failed=[f"exit code {exit_code}" if exit_code else "no test ran"])


def ended(measurement: Measurement, exit_code: int) -> Measurement:
    """Notes that a benchmark did not finish if it has no figures, or an exit code that no remark explains."""
    if measurement.figures and (exit_code == 0 or measurement.remarks):
        return measurement
    return dataclasses.replace(measurement, error=f"exit code {exit_code}" if exit_code else "no figures")


def combined(outcomes: list[Outcome]) -> Outcome:
    return Outcome(sum(outcome.passed for outcome in outcomes), [test for outcome in outcomes for test in outcome.failed])


def joined(first: Measurement, second: Measurement) -> Measurement:
    return Measurement(first.figures | second.figures, first.remarks + second.remarks, first.error or second.error, first.options | second.options)


def missed(goals: dict[str, bool]) -> list[str]:
    return [f'"{goal}" missed its goal' for goal, met in goals.items() if not met]


def rows(table: str) -> list[list[str]]:
    return [line.split("\t") for line in table.splitlines() if "\t" in line]


def conformance(summary: str) -> Outcome:
    areas = re.findall(r"(?m)^(\S+) +(\d+) passed +\d+ failed +(\d+) not run$", summary)
    return Outcome(sum(int(passed) for _, passed, _ in areas),
                   re.findall(r"(?m)^failed: (.*)$", summary)
                   + [f"{area}: {count} not run" for area, _, count in areas if int(count)])


def kubectl(results: str) -> Outcome:
    return tally((row[0], row[1] == "passed") for row in rows(results))


def charts(log: str) -> Outcome:
    return tally((row[1], row[0] == "passed") for row in rows(log) if row[0] in ("passed", "FAILED"))


def envtest(results: str) -> Outcome:
    return tally((f"{row[0]}: {row[3]}", row[1] == "passed") for row in rows(results))


def comparer(log: str) -> Outcome:
    """Counts requests. Each kind of difference is one failure, without the numbers of the requests that showed it."""
    total = re.search(r"(?m)^(\d+) differences in (\d+) requests", log)
    if not total:
        return Outcome(0)
    differences = {re.sub(r" +\[\d+: \d+\]$", "", line) for line in log[:total.start()].splitlines() if " | " in line}
    return Outcome(int(total[2]) - int(total[1]), sorted(differences))


def what_if(log: str) -> Outcome:
    verdicts = re.findall(r"(?m)^(seed \d+)\b.*?: (both \w+$|FALSE SAFE$|FALSE ALARM$|FAILED)", log)
    return tally((f"{seed}: {verdict.lower()}", verdict.startswith("both")) for seed, verdict in verdicts)


def ci(log: str) -> Outcome:
    """Reads the count that ran.py prints, or else the failures of the Maven command at which .ci/run ended."""
    count = re.search(r"(?m)^ran: all ([\d,]+) test methods", log)
    return Outcome(int(count[1].replace(",", "")) if count else 0, sorted(reports.failures_in_log(log)))


def go_test(log: str) -> Outcome:
    """Counts the innermost tests in the output of `go test -v`."""
    tests = re.findall(r"(?m)^\s*--- (PASS|FAIL|SKIP): (\S+)", log)
    return tally((name, verdict == "PASS") for verdict, name in tests if not any(other.startswith(name + "/") for _, other in tests))


def rounded(values: dict[str, object], keys: Iterable[str]) -> Figure:
    return {key: round(value, 2) if isinstance(value := values[key], float | int) else str(value) for key in keys if key in values}


def bench(report: str) -> Measurement:
    """Reads the JSON of `myriad bench`."""
    figures = {f"{figure['load']}: {figure['name']}": figure for figure in json.loads(report)["figures"]} if report else {}
    return Measurement({name: rounded(figure, ("value", "unit", "upstream", "ratio")) for name, figure in figures.items()},
                       missed({name: figure.get("met", True) for name, figure in figures.items()}))


def store_benchmark(report: str) -> Measurement:
    return Measurement({f"{load}: {name}": rounded(values, ("myriad", "etcd", "ratio"))
                        for load, metrics in (json.loads(report) if report else {}).items() for name, values in metrics.items()})


def scheduler_benchmark(log: str) -> Measurement:
    """Reads the lines that DecisionRateTest prints."""
    return Measurement({f"{constraints} {arrival} {pods}": {"value": float(micros), "unit": "µs"} for constraints, arrival, pods, micros
                        in re.findall(r"(?m)^(\w+) +(\w+) +([\d,]+) pods: +([\d.]+) us of CPU", log)})


def clusterloader(report: str) -> Measurement:
    """The script's failures include the objectives that were missed or not measured."""
    result = json.loads(report) if report else {"figures": [], "failures": []}
    return Measurement({figure["name"]: rounded(figure, ("value", "unit", "limit")) for figure in result["figures"] if figure["value"] is not None},
                       result["failures"])


def manifest_failures(results: str) -> Measurement:
    """Each failure is a figure, named after its public report."""
    summary = json.loads(results) if results else {"goals": {}, "results": {}}
    return Measurement({result["report"] + (" (reconstructed)" if result["reconstructed"] else ""):
                        {"outcome": result["outcome"], "verdict": result["verdict"], "linters": " ".join(result["linters"])}
                        for result in summary["results"].values()}, missed(summary["goals"]))


def manifest_releases(results: str) -> Measurement:
    """The figures are the numbers of changes by outcome."""
    summary = json.loads(results) if results else {"goals": {}, "results": {}}
    counts = collections.Counter(result["outcome"] for result in summary["results"].values())
    return Measurement({outcome: {"value": count} for outcome, count in counts.items()}, missed(summary["goals"]))


def operator_reports(results: str) -> Measurement:
    """Each bug is a figure, named after its public report."""
    summary = json.loads(results) if results else {"goals": {}, "results": {}}
    return Measurement({result["report"]: {key: result[key] for key in ("group", "first_attempt", "bug", "twin")}
                        for result in summary["results"].values()}, missed(summary["goals"]))

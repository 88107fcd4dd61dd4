"""Runs tests/upstream/operators for the release, and formats the rows of its tables in the manual."""
import dataclasses
import json

import outputs
from record import Figure, Outcome
from workspace import Workspace

SCRIPT = "tests/upstream/operators"
PEERS = ("helm", "sealed-secrets", "kubeseal", "trust-manager", "reloader", "kopf", "jobset", "prometheus-operator")
JOBS = 3


def read(text: str) -> Outcome:
    """Each operator, or each timed selection of checks, is a test and a figure."""
    results = json.loads(text or "{}")
    return dataclasses.replace(outputs.tally((name, not result["objections"]) for name, result in results.items()), figures={
        result["title"]: {"verdict": result["verdict"], "known": "; ".join(result["known"]), "objections": len(result["objections"]),
                          "seconds": result["seconds"], "goal": result["goal"]}
        for result in results.values()})


def run(work: Workspace, *flags: str) -> Outcome:
    finished = work.run(SCRIPT, *flags, "--out", work.directory)
    return outputs.confirmed(read(work.text("results.json")), finished.exit_code)


def verdicts(work: Workspace) -> Outcome:
    return run(work, "--jobs", str(JOBS))


def times(work: Workspace) -> Outcome:
    return run(work, "--time")


def verdict_rows(figures: dict[str, list[Figure]]) -> list[str]:
    """Shows the last attempt, whose figures come first."""
    return [f"| {title} | `{last['verdict']}`{', **not confirmed**' if last['objections'] else ''} | {last['known']} |"
            for title, (last, *_) in figures.items()]


def time_rows(figures: dict[str, list[Figure]]) -> list[str]:
    def time(figure: Figure) -> str:
        return "no verdict" if figure["verdict"] == "none" else f"{figure['seconds']:,} s"

    return [f"| {title} | {', '.join(map(time, reversed(attempts)))} | {attempts[0]['goal']:,} s |" for title, attempts in figures.items()]


# The arguments of figures.table that follow the attempts.
VERDICT_TABLE = (("operator", "verdict", "true findings (model-labelled)"), verdict_rows, f"`{SCRIPT}`")
TIME_TABLE = (("Prometheus Operator", "time", "goal"), time_rows, f"`{SCRIPT} --time`")

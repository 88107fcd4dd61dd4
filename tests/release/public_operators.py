"""Runs tests/upstream/operators/run for the release, and formats the rows of its tables in the manual."""
import json

import outputs
from record import Figure, Measurement
from workspace import Workspace

SCRIPT = "tests/upstream/operators/run"
PEERS = ("helm", "sealed-secrets", "kubeseal", "trust-manager", "reloader", "kopf", "jobset", "prometheus-operator")
JOBS = 3


def read(text: str) -> Measurement:
    """Each operator, or each timed selection of checks, is a figure."""
    results = json.loads(text or "{}").values()
    return Measurement({result["title"]: {"verdict": result["verdict"], "known": "; ".join(result["known"]), "objections": len(result["objections"]),
                                          "seconds": result["seconds"], "goal": result["goal"]} for result in results},
                       [f"{result['title']}: {objection}" for result in results for objection in result["objections"]])


def run(work: Workspace, *flags: str) -> Measurement:
    finished = work.run(SCRIPT, *flags, "--out", work.directory)
    return outputs.ended(read(work.text("results.json")), finished.exit_code)


def verdicts(work: Workspace) -> Measurement:
    return run(work, "--jobs", str(JOBS))


def times(work: Workspace) -> Measurement:
    return run(work, "--time")


def verdict_rows(figures: dict[str, Figure]) -> list[str]:
    return [f"| {title} | `{one['verdict']}`{', **not confirmed**' if one['objections'] else ''} | {one['known']} |" for title, one in figures.items()]


def time_rows(figures: dict[str, Figure]) -> list[str]:
    def time(figure: Figure) -> str:
        return "no verdict" if figure["verdict"] == "none" else f"{figure['seconds']:,} s"

    return [f"| {title} | {time(figure)} | {figure['goal']:,} s |" for title, figure in figures.items()]


# The arguments of figures.table that follow the attempts.
VERDICT_TABLE = (("operator", "verdict", "true findings (model-labelled)"), verdict_rows, f"`{SCRIPT}`")
TIME_TABLE = (("Prometheus Operator", "time", "goal"), time_rows, f"`{SCRIPT} --time`")

"""Reads the table of cases, and scores the reports of `check operator`."""
import collections
import re
import tomllib
from dataclasses import dataclass

VARIANTS = ("bug", "twin")
FURTHER_MISSES_MAX = 3


@dataclass(frozen=True)
class Case:
    """cases.toml describes the fields."""

    group: str
    name: str
    report: str
    check: str
    names: str = ""
    request: str = ""
    memory_limit: str = "100Mi"
    quiet_period: str = "4s"
    first_attempt: str = ""

    def is_named_in(self, finding: dict) -> bool:
        statement = "\n".join([finding["message"], *finding.get("details", [])])
        evidence = "\n".join([statement, *finding.get("requests", [])])
        return bool(re.search(self.names, statement, re.IGNORECASE) and re.search(self.request, evidence, re.IGNORECASE))


@dataclass(frozen=True)
class Result:
    """outcome: "found" or "missed" for a bug, the verdict for a twin, or "error" for a run without a verdict"""

    outcome: str
    reasons: list[str]


def cases(table: str) -> list[Case]:
    return [Case(group, name, **fields) for group, members in tomllib.loads(table).items() for name, fields in members.items()]


def judge(case: Case, variant: str, report: dict) -> Result:
    checks = [check for check in report["checks"] if check["name"] == case.check]
    if not checks:
        return Result("error", [f"the report lacks the check {case.check}"])
    findings = checks[0].get("findings", [])
    reasons = [*(finding["message"] for finding in findings), *(f"unknown: {unknown}" for unknown in checks[0].get("unknowns", []))]
    if variant == "twin":
        return Result(report["verdict"], reasons)
    return Result("found" if report["verdict"] == "problems" and any(map(case.is_named_in, findings)) else "missed", reasons)


def summary(results: dict[Case, dict[str, Result]]) -> dict:
    rows = {case.name: {"report": case.report, "group": case.group, "first_attempt": case.first_attempt,
                        **{variant: result.outcome for variant, result in variants.items()}} for case, variants in results.items()}
    missed = collections.Counter(row["group"] for row in rows.values() if "bug" in row and row["bug"] != "found")
    return {"results": rows,
            "goals": {"all known bugs are found": not missed["known"],
                      f"at most {FURTHER_MISSES_MAX} further bugs are missed": missed["further"] <= FURTHER_MISSES_MAX,
                      "all twins are safe": all(row["twin"] == "safe" for row in rows.values() if "twin" in row),
                      "all runs have a verdict": all(row.get(variant) != "error" for row in rows.values() for variant in VARIANTS)}}


def totals(summary: dict) -> list[str]:
    counts = collections.Counter((row["group"], variant, row[variant]) for row in summary["results"].values() for variant in VARIANTS if variant in row)
    return [*(f"{group} {variant}s: {count} {outcome}" for (group, variant, outcome), count in sorted(counts.items())),
            *(f"FAILED: the goal is that {goal}" for goal, met in summary["goals"].items() if not met)]

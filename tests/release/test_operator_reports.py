"""Tests how the reports of `check operator` are scored, recorded and shown."""
import dataclasses
import json
import sys
import unittest

import outputs
import pages
from test_release import ROOT, attempts

DIRECTORY = ROOT / "tests/upstream/operator-reports"
sys.path.append(str(DIRECTORY))
import scoring  # noqa: E402

CASE = scoring.Case("further", "a", "a/b/issues/1", "settles", names="secrets/one", request="422", first_attempt="missed")


def outcome(*runs: tuple[str, str, str]) -> outputs.Measurement:
    """Each run is a group, the outcome of the bug, and that of the twin."""
    return outputs.operator_reports(json.dumps(scoring.summary({
        dataclasses.replace(CASE, group=group, name=str(number), report=f"a/b/issues/{number}"):
            {"bug": scoring.Result(bug, []), "twin": scoring.Result(twin, [])} for number, (group, bug, twin) in enumerate(runs)})))


class OperatorReportsTest(unittest.TestCase):
    def test_a_finding_counts_only_if_it_names_the_bug(self) -> None:
        for detail, request, expected in (("secrets/one", "update: 422", "found"), ("secrets/one", "update: 200", "missed"),
                                          ("pods/one", "update secrets/one: 422", "missed")):
            checks = [{"name": "settles", "findings": [{"message": "a write fails", "details": [detail], "requests": [request]}]}]
            self.assertEqual(scoring.judge(CASE, "bug", {"verdict": "problems", "checks": checks}).outcome, expected)

    def test_a_twin_whose_check_did_not_run_is_not_safe(self) -> None:
        self.assertEqual(scoring.judge(CASE, "twin", {"verdict": "safe", "checks": []}).outcome, "error")

    def test_each_goal_can_be_missed(self) -> None:
        miss = ("further", "missed", "safe")
        self.assertEqual(outcome(*[miss] * 3).remarks, [])
        for runs, goal in (([miss] * 4, "at most 3 further bugs are missed"), ([("known", "missed", "safe")], "all known bugs are found"),
                           ([("known", "found", "inconclusive")], "all twins are safe"), ([("further", "error", "safe")], "all runs have a verdict")):
            self.assertEqual(outcome(*runs).remarks, outputs.missed({goal: False}))

    def test_the_passage_states_both_rates_and_the_misses(self) -> None:
        result = outcome(("known", "found", "safe"), ("further", "found", "problems"), ("further", "missed", "safe"))
        text = "\n".join(pages.operator_reports(attempts(result)))
        for expected in ("first attempt found 0 of 2", "finds 1 of 2, and 1 of 1", "2 of 3 operators", "Not found:\n\n- [a/b/issues/2]", "Remarks"):
            self.assertIn(expected, text)

    def test_a_run_without_results_states_no_rate(self) -> None:
        self.assertEqual(pages.operator_reports(attempts(outputs.operator_reports("")))[0], "The last run has no results.")

    def test_each_case_has_an_operator_a_sample_and_an_expectation(self) -> None:
        cases = scoring.cases((DIRECTORY / "cases.toml").read_text())
        self.assertEqual([case.group for case in cases], ["known"] * 13 + ["further"] * 15)
        self.assertEqual({case.name for case in cases}, {file.stem for file in DIRECTORY.glob("operators/*.py")})
        for case in cases:
            self.assertTrue((case.names or case.request) and (DIRECTORY / f"operators/{case.name}.yaml").exists(), case.name)

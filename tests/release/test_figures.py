import unittest

import figures
from record import Attempt, Measurement


def attempt(commit, **millis):
    return Attempt("1.0.0", commit, "2027-01-01", "two cores", 1, Measurement(
        {f"storm: {storm}, write, p99": {"value": value, "unit": "ms"} for storm, value in millis.items()},
        [f'"storm: {storm}, write, p99" missed its goal' for storm, value in millis.items() if value > 1000]))


class StormsTest(unittest.TestCase):
    def test_exits_of_the_real_programs_are_named(self):
        compared = attempt("first", scans=10, lists=10)
        compared.outcome.figures["storm: scans, processes that have exited"] = {"value": 0, "upstream": 0}
        compared.outcome.figures["storm: lists, processes that have exited"] = {"value": 0, "upstream": 2}
        self.assertIn("Processes of the real programs exited in `lists`.", figures.storms([compared], "one process", "value", "upstream"))

    def test_a_repeated_storm_has_only_its_last_figures_and_remarks(self):
        text = "\n".join(figures.storms([attempt("first", scans=2000, lists=3000), attempt("second", lists=40)], "replicas", "value"))

        self.assertRegex(text, r'(?s)`scans`.*commit first.*"storm: scans, write, p99" missed.*`lists` \| 40.*commit second')
        self.assertEqual(text.count("lists"), 1)

    def test_no_attempt_gives_no_table(self):
        self.assertEqual(figures.storms([], "replicas", "value"), [figures.NO_RUN])

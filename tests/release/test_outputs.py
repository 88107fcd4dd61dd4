"""Tests reading the suites' outcomes, on excerpts in the formats that they print."""
import json
import unittest

import outputs
from record import Measurement, Outcome


class OutputsTest(unittest.TestCase):
    def test_conformance_tests_that_did_not_run_fail(self):
        self.assertEqual(outputs.conformance("sig-apps                    40 passed     1 failed     0 not run\n"
                                             "sig-auth                     3 passed     0 failed     2 not run\n"
                                             "failed: [sig-apps] Job should delete a job [Conformance]\n    timed out\n"),
                         Outcome(43, ["[sig-apps] Job should delete a job [Conformance]", "sig-auth: 2 not run"]))

    def test_kubectl_tests_that_did_not_run_fail(self):
        self.assertEqual(outputs.kubectl("run_a\tpassed\t3\t0\nrun_b\tunrun\t0\t1\n"), Outcome(1, ["run_b"]))

    def test_charts(self):
        self.assertEqual(outputs.charts("passed\tredis\t9 s\t4 pods\nFAILED\tmysql\t300 s\ttimed out\n1 of 2 charts passed\n"),
                         Outcome(1, ["mysql"]))

    def test_skipped_envtest_tests_fail(self):
        self.assertEqual(outputs.envtest("jobset/a\tpassed\t1\tone\t\njobset/a\tskipped\t0\ttwo\t\n"), Outcome(1, ["jobset/a: two"]))

    def test_comparer_groups_differences(self):
        self.assertEqual(outputs.comparer("pods create spec code: 422 | 201   [3: 17]\n\n  requests\npods 100\n\n"
                                          "3 differences in 100 requests, seed 1; the real server took 40 of them\n"),
                         Outcome(97, ["pods create spec code: 422 | 201"]))

    def test_what_if(self):
        self.assertEqual(outputs.what_if("seed 0 (room) --lose a: upstream safe, in 9 s\nseed 0 (room) --lose a: both safe\n"
                                         "seed 1 (room) --lose a: FALSE SAFE\n  upstream: problems\nseed 2: FAILED: a node failed\n"),
                         Outcome(1, ["seed 1: false safe", "seed 2: failed"]))

    def test_go_tests_count_without_their_parents(self):
        self.assertEqual(outputs.go_test("--- FAIL: TestA (9.1s)\n    --- PASS: TestA/one (4.0s)\n    --- FAIL: TestA/two (5.1s)\n"),
                         Outcome(1, ["TestA/two"]))

    def test_a_missed_service_level_is_a_remark(self):
        report = {"figures": [{"load": "list", "name": "p50", "value": 330.123, "unit": "ms", "upstream": 2480, "ratio": 7.5123},
                              {"load": "list", "name": "p99", "value": 31000, "unit": "ms", "limit": 30000, "met": False}]}
        self.assertEqual(outputs.ended(outputs.bench(json.dumps(report)), 2), Measurement({
            "list: p50": {"value": 330.12, "unit": "ms", "upstream": 2480, "ratio": 7.51}, "list: p99": {"value": 31000, "unit": "ms"}},
            ['"list: p99" missed its goal']))

    def test_scheduler_benchmark(self):
        log = "[INFO] Running\nPRODUCTION     EQUAL        20,000 pods:   41.5 us of CPU and   3.0 kB allocated per pod\n"
        self.assertEqual(outputs.scheduler_benchmark(log), Measurement({"PRODUCTION EQUAL 20,000": {"value": 41.5, "unit": "µs"}}))

    def test_an_objective_of_clusterloader_without_samples_has_no_figure(self):
        report = {"figures": [{"name": "writes, p99", "value": 0.723, "unit": "s", "limit": 1, "met": True},
                              {"name": "lists, p99", "value": None, "unit": "s", "limit": 30, "met": False}],
                  "failures": ["lists, p99: not measured"]}
        self.assertEqual(outputs.clusterloader(json.dumps(report)),
                         Measurement({"writes, p99": {"value": 0.72, "unit": "s", "limit": 1}}, ["lists, p99: not measured"]))

    def test_a_suite_that_prints_nothing_fails(self):
        for reader in (outputs.conformance, outputs.kubectl, outputs.charts, outputs.envtest, outputs.comparer, outputs.what_if,
                       outputs.go_test, outputs.ci):
            with self.subTest(reader.__name__):
                self.assertEqual(outputs.confirmed(reader(""), 0).failed, ["no test ran"])

    def test_a_benchmark_that_prints_nothing_has_not_finished(self):
        for reader in (outputs.bench, outputs.store_benchmark, outputs.scheduler_benchmark, outputs.clusterloader):
            with self.subTest(reader.__name__):
                self.assertEqual(outputs.ended(reader(""), 0).error, "no figures")

    def test_ci(self):
        self.assertEqual(outputs.ci("ran: all 3,201 test methods of CI have passed\nCI passed in 9 s:\n"), Outcome(3201))
        self.assertEqual(outputs.ci("[ERROR] io.ATest.one -- Time elapsed: 0.1 s <<< FAILURE!\n"), Outcome(0, ["ATest.one"]))

    def test_an_error_after_passing_tests_fails(self):
        self.assertEqual(outputs.confirmed(Outcome(5), 137), Outcome(5, ["exit code 137"]))

import datetime
import json
import tempfile
import unittest
from pathlib import Path

import report

BEGIN = datetime.datetime(2026, 1, 1, 12, tzinfo=datetime.UTC)


def call(verb, scope, millis):
    return {"data": {"Perc99": millis}, "labels": {"Verb": verb, "Resource": "pods", "Subresource": "", "Scope": scope}}


def node(ready_since):
    return {"metadata": {"name": "node-1"}, "status": {"conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": ready_since}]}}


class ReportTest(unittest.TestCase):
    def setUp(self):
        self.out = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.out / "reports").mkdir()
        (self.out / "reports/junit.xml").write_text("<testsuite><testcase name='load'/></testsuite>")
        self.calls(call("POST", "resource", 200), call("GET", "resource", 50), call("LIST", "cluster", 2000))
        self.write("PodStartupLatency_PodStartupLatency", {"dataItems": [{"data": {"Perc99": 900}, "labels": {"Metric": "pod_startup"}}]})
        self.write("SchedulingThroughput", {"max": 300})
        self.write("APIAvailability", {"clusterMetrics": {"availabilityPercentage": 100}})

    def write(self, name, content):
        (self.out / f"reports/{name}_load_1.json").write_text(json.dumps(content))

    def calls(self, *items):
        self.write("APIResponsivenessPrometheus_simple", {"dataItems": items or None})

    def failures(self, deaths=(), ready_since="2026-01-01T11:59:00Z"):
        return report.read(self.out, 0, deaths, [node(ready_since)], BEGIN).failures

    def test_a_run_that_meets_all_objectives_passes(self):
        self.assertEqual(self.failures(), [])

    def test_latencies_without_samples_fail(self):
        for items in ((), (call("POST", "resource", 0),)):
            self.calls(*items)
            self.assertEqual(self.failures(), [f"{name}, p99: not measured" for name in ("writes", "reads of one object", "lists")])

    def test_the_slowest_verb_decides(self):
        self.calls(call("POST", "resource", 200), call("PUT", "resource", 1200), call("GET", "resource", 50), call("LIST", "cluster", 2000))
        self.assertEqual(self.failures(), ["writes, p99: objective missed"])

    def test_a_restarted_service_and_a_node_that_recovered_fail(self):
        self.assertEqual(len(self.failures([{"name": "apiserver"}], "2026-01-01T12:05:00Z")), 2)


if __name__ == "__main__":
    unittest.main()

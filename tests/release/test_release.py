"""Tests the record, the pages and dist/publish in scratch repositories, and the results in this checkout's manual."""
import dataclasses
import json
import os
import shutil
import subprocess
import unittest
import unittest.mock

import figures
import outputs
import pages
import poms
import record
from parts import GATE, PARTS, SUITES
from record import Attempt, Measurement, Outcome
from scratch import ROOT, RepositoryTest

MAVEN = "#!/bin/sh\nmkdir -p dist/target/packages && echo package > dist/target/packages/myriad.tar.gz\n"


def attempts(*outcomes):
    return [Attempt("1.2.3", "abc", "", "2 cores", 1, outcome) for outcome in outcomes]


def rollout(seconds, ratio, **fields):
    return Measurement({"rollout: all pods ready": {"value": seconds, "unit": "s", "upstream": 219.1, "ratio": ratio},
                        "rollout: memory, all pods ready": {"value": 898.9, "unit": "MiB", "upstream": 2263, "ratio": 2.52}}, **fields)


class ManualTest(unittest.TestCase):
    def test_the_pages_state_the_recorded_results(self):
        for page, text in pages.generated(ROOT, record.read(ROOT), record.read_exceptions(ROOT)).items():
            self.assertEqual(page.read_text(), text, "run tests/release/run --pages")

    def test_exceptions_name_existing_suites(self):
        self.assertLessEqual(set(record.read_exceptions(ROOT)), set(SUITES))

    def test_failures_and_missing_results_are_shown(self):
        result = attempts(Outcome(93, ["run_b"]))
        text = "\n".join(pages.details({"kubectl": result}, {"kubectl": {"run_b": "needs a cloud", "run_c": "passes now"}}))
        self.assertIn("| 93 pass, **1 does not** | 1.2.3, commit abc |", text)
        self.assertIn("on simulated nodes | no recorded run |", text)
        self.assertIn("`run_b`: needs a cloud", text)
        self.assertNotIn("run_c", text)

    def test_an_unfinished_rollout_is_no_headline(self):
        def headlines(*outcomes):
            return "\n".join(figures.headlines({"bench-rollout": attempts(*outcomes)}))

        self.assertIn("| ready in 14 s | Kubernetes with KWOK: 219 s |", headlines(rollout(14.2, 15.43)))
        without_upstream = Measurement(rollout(3, 70).figures | {"rollout: all pods ready": {"value": 3, "unit": "s"}})
        for unfinished in (rollout(3, 70, error="exit code 2"), without_upstream):
            self.assertNotIn("ready in", headlines(rollout(17, 15.9), unfinished))

    def test_a_headline_reports_nodes_that_became_not_ready_and_remarks(self):
        def headlines(count, *remarks):
            measured = rollout(14.2, 15.43).figures | {"rollout: most nodes NotReady": {"value": count}}
            return "\n".join(figures.headlines({"bench-rollout": attempts(Measurement(measured, list(remarks)))}))

        self.assertIn("up to 366 of the nodes became NotReady at a time; too slow.", headlines(366, "too slow"))
        self.assertNotIn("NotReady", headlines(0))

    def test_figures_are_those_of_the_last_attempt(self):
        runs = attempts(rollout(17, 15.9), rollout(3, 70, error="exit code 2"), rollout(26, 11.2))
        self.assertIn("ready in 26 s", "".join(figures.headlines({"bench-rollout": runs})))
        self.assertRegex("\n".join(figures.rollout(runs)), r"(?s)\| all pods ready \| 26 s \| 219 s \| 11 \|.*the last of 3 attempts, on 2 cores.$")

    def test_a_part_without_a_result_shows_none_of_another(self):
        text = "".join(pages.generated(ROOT, {"bench-rollout-bare": attempts(rollout(4242, 15.43))}, {}).values())
        self.assertEqual(text.count("| 4,242 s |"), 1)
        self.assertIn("(docs/performance/cluster.md) | no complete recorded run |", text)
        self.assertNotIn("](rollout.svg)", text)

    def test_options_are_stated(self):
        runs = attempts(rollout(14.2, 15.43, options={"--rounds": "1", "--settle": "30s"}))
        self.assertIn("This run had `--rounds 1 --settle 30s`.", figures.rollout(runs))

    def test_the_readme_names_failures_but_no_commits_or_attempts(self):
        recorded = {"conformance-simulated": attempts(Outcome(159, ["pods"])), "bench-rollout": attempts(rollout(17, 15.9), rollout(14.2, 15.43))}
        text = pages.generated(ROOT, recorded, {})[ROOT / "README.md"]
        self.assertIn("159 pass, **1 does not**", text)
        self.assertIn("version 1.2.3 on 2 cores", text)
        self.assertNotRegex(text, "commit|attempt")

    def test_percentages_are_not_rounded_up_to_100(self):
        outcome = Measurement({"availability": {"value": 99.87, "unit": "%", "limit": 99.5}})
        self.assertEqual(figures.clusterloader(attempts(outcome))[2], "| availability | 99.87 % | 99.5 % |")

    def test_missed_failures_and_false_alarms_are_shown_although_the_goals_are_met(self):
        def summary(*results):
            return json.dumps({"goals": {"at most 1 missed": True, "at most 0 error": True}, "results": dict(enumerate(results))})

        failures = outputs.manifest_failures(summary(
            {"report": "a/b#1", "reconstructed": False, "outcome": "caught", "verdict": "inconclusive", "linters": ["kubectl-validate"]},
            {"report": "a/b#2", "reconstructed": True, "outcome": "missed", "verdict": "problems", "linters": []}))
        self.assertEqual(failures.remarks, [])
        self.assertEqual(figures.manifest_failures(attempts(failures))[2:5],
                         ["| a/b#1 | `inconclusive` | missed | caught |", "| a/b#2 (reconstructed) | **missed** | missed | missed |",
                          "| caught, of 2 | 1 | 0 | 1 |"])
        runs = attempts(outputs.manifest_releases(summary({"outcome": "safe"}, {"outcome": "false problems"})))
        self.assertEqual(figures.manifest_releases(runs)[2:5], ["| `safe` | 1 |", "| `problems`, and true | 0 |", "| `problems`, but false | 1 |"])

    def test_tests_that_failed_on_the_version_are_named_with_their_commits(self):
        first, last = attempts(Outcome(92, ["run_a", "run_b"]), Outcome(93, ["run_b"], repeated=["run_c"]))
        lines = pages.table(("kubectl",), {"kubectl": [first, dataclasses.replace(last, commit="def")]})
        self.assertIn("| 93 pass, **1 does not**; **2 failed earlier** | 1.2.3, commit def, the last of 2 attempts |", "\n".join(lines))
        self.assertEqual([line.partition(", at ")[2] for line in lines[-2:]], ["commit abc: `run_a`, `run_b`", "commit def: `run_b`, `run_c`"])

    def test_one_test_is_singular(self):
        self.assertEqual([pages.verdict(attempts(outcome)) for outcome in (Outcome(1), Outcome(1, ["a", "b"]), Outcome(2))],
                         ["1 passes", "1 passes, **2 do not**", "all 2 pass"])

    def test_the_table_of_an_unfinished_benchmark_says_so(self):
        measured = {"put: RATE": {"etcd": 14217, "myriad": 34556, "ratio": 2.43}}
        text = "\n".join(figures.store(attempts(Measurement(measured, error="exit code 1"))))
        self.assertIn("1 member | per second | 14,217 | 34,556 | 2.4 |", text)
        self.assertIn("**This run did not finish:** exit code 1.", text)

    def test_a_long_remark_is_shortened(self):
        text = "\n".join(figures.store(attempts(Measurement({}, ["too slow: " + "detail " * 100, "too large"]))))
        self.assertRegex(text, r"Remarks: too slow:( detail){1,15} \.\.\.; too large\.")

    def test_a_ratio_to_zero_is_left_empty(self):
        for ours, ratio in ((0, "NaN"), (52, "Infinity")):
            measured = {"list: EXTRA_MEMORY": {"etcd": 0, "myriad": ours, "ratio": ratio}}
            text = "\n".join(figures.store(attempts(Measurement(measured))))
            self.assertIn(f"| 0 | {ours} |  |", text)


class ProductTest(RepositoryTest):
    """Has this checkout's version and release scripts."""

    def setUp(self):
        super().setUp()
        shutil.copytree(ROOT / "tests/release", self.root / "tests/release", ignore=shutil.ignore_patterns("record.json"), dirs_exist_ok=True)
        (self.root / "dist").mkdir()
        for script in ("pom.xml", "dist/publish", "dist/release"):
            shutil.copy(ROOT / script, self.root / script, follow_symlinks=False)
        self.script("mvnw", MAVEN)
        self.script("myriad", "#!/bin/sh\n")
        self.commit({record.EXCEPTIONS: ""})


class BenchmarksTest(ProductTest):
    """Its `myriad` logs its arguments, and reports one figure for each load except `describe`, which fails."""

    def setUp(self):
        super().setUp()
        self.script("myriad", """#!/bin/sh
echo "$*" >> target/calls
[ "$1" = bench ] || exit 0
[ "$2" != describe ] || exit 1
echo '{"figures": [{"load": "'"$2"'", "name": "time", "value": 1, "unit": "s"}]}'
""")
        self.commit({})

    def outcome(self, name, **variables):
        with unittest.mock.patch.dict(os.environ, variables):
            self.run_parts({name: dataclasses.replace(PARTS[name], peers=())})
        return record.read(self.root)[name][-1].outcome

    def test_a_later_load_that_fails_leaves_the_figures_of_the_rollout(self):
        outcome = self.outcome("bench-production")
        self.assertEqual((list(outcome.figures), outcome.error), (["rollout: time"], "exit code 1"))

    def test_variables_set_the_limits_that_a_part_has(self):
        outcome = self.outcome("bench-production-separate", BENCH_ROUNDS="1", BENCH_SETTLE="30s", BENCH_TIMEOUT="", BENCH_COMPACTION="")
        self.assertEqual(outcome.options, {"--settle": "30s", "--compaction": "10m"})
        self.assertEqual(list(outcome.figures), ["rollout: time", "handover: time"])
        self.assertIn("--settle 30s --compaction 10m --output json\nbench handover --output json\n", (self.root / "target/calls").read_text())


class PublishingTest(ProductTest):
    def record(self, name, outcome):
        self.run_parts({name: dataclasses.replace(PARTS[name], peers=(), needs_command=False, run=lambda _: outcome)})
        self.commit({})

    def record_gate(self, **others):
        for name in GATE:
            if outcome := others.get(name, Outcome(3)):
                self.record(name, outcome)

    def release(self, command="dist/publish"):
        done = subprocess.run([command, "--files", "target/published"], cwd=self.root, capture_output=True, text=True,
                              timeout=60, check=False)
        self.assertEqual((self.root / "target/published/myriad.tar.gz").exists(), done.returncode == 0)
        return done

    def assert_refused(self, reason):
        done = self.release()
        self.assertEqual(done.returncode, 1)
        self.assertIn(reason, done.stderr)
        self.assertFalse((self.root / "dist/target").exists())

    def assert_published(self, command="dist/publish"):
        done = self.release(command)
        self.assertEqual(done.stdout, f"Myriad {poms.setting(ROOT, 'revision')} is published.\n", done.stderr)

    def test_the_old_name_still_publishes(self):
        self.record_gate()
        self.assert_published("dist/release")

    def test_the_last_attempt_decides(self):
        self.record_gate()
        self.record("faults", Outcome(1, ["run_a"]))
        self.assert_refused("faults: failed: run_a")
        self.record("faults", Outcome(2))
        self.assert_published()

    def test_other_suites_benchmarks_and_the_manual_do_not_matter(self):
        self.record_gate()
        self.record("kubectl", Outcome(1, ["run_a"]))
        self.record("bench-store", Measurement({}, error="exit code 1"))
        self.commit({"docs/a.svg": "", "README.md": "", "store/README.md": ""})
        self.assert_published()

    def test_a_change_to_the_code_needs_the_gate_again_and_keeps_all_results(self):
        self.record_gate()
        self.commit({"store/src/main/Store.java": "2"})
        self.assert_refused("faults: has not run on this code")
        self.assertEqual(set(record.read(self.root)), set(GATE))
        self.record_gate()
        self.assert_published()

    def test_a_commit_that_the_clone_lacks_proves_nothing(self):
        self.record_gate()
        record.add(self.root, "ci", dataclasses.replace(attempts(Outcome(3))[0], commit="0123abcd"))
        self.commit({})
        self.assert_refused("this clone lacks that commit")

    def test_a_missing_part_is_refused(self):
        self.record_gate(start=None)
        self.assert_refused("start: has not run")

    def test_each_failure_needs_an_exception(self):
        self.record_gate(faults=Outcome(1, ["run_a", "run_b"]))
        self.commit({record.EXCEPTIONS: "faults\trun_a\tneeds a cloud\ncharts\trun_b\tis of another part\n"})
        self.assert_refused("faults: failed: run_b")
        self.commit({record.EXCEPTIONS: "faults\trun_a\tneeds a cloud\nfaults\trun_b\tneeds a cloud\n"})
        self.assert_published()

    def test_uncommitted_changes_are_refused(self):
        self.record_gate()
        self.write({record.EXCEPTIONS: "# changed\n"})
        self.assert_refused("uncommitted changes")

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
import runner
from parts import PARTS
from record import Attempt, Outcome
from scratch import ROOT, RepositoryTest

MAVEN = "#!/bin/sh\nmkdir -p dist/target/packages && echo package > dist/target/packages/myriad.tar.gz\n"


def attempts(*outcomes):
    return [Attempt("1.2.3", "abc", "", "", "2 cores", 1, outcome) for outcome in outcomes]


def rollout(seconds, ratio, *failed):
    return Outcome(2, list(failed), {"rollout: all pods ready": {"value": seconds, "unit": "s", "upstream": 219.1, "ratio": ratio},
                                     "rollout: memory, all pods ready": {"value": 898.9, "unit": "MiB", "upstream": 2263, "ratio": 2.52}})


class ManualTest(unittest.TestCase):
    def test_the_pages_state_the_recorded_results(self):
        for page, text in pages.generated(ROOT, record.read(ROOT), record.read_exceptions(ROOT)).items():
            self.assertEqual(page.read_text(), text, "run tests/release/run --pages")

    def test_exceptions_name_existing_parts(self):
        self.assertLessEqual(set(record.read_exceptions(ROOT)), {"ci", *PARTS})

    def test_failures_and_missing_results_are_shown(self):
        result = attempts(Outcome(93, ["run_b"]))
        text = "\n".join(pages.details({"kubectl": result}, {"kubectl": {"run_b": "needs a cloud", "run_c": "passes now"}}))
        self.assertIn("| 93 pass, **1 does not** | 1.2.3, commit abc |", text)
        self.assertIn("on simulated nodes | no recorded run |", text)
        self.assertIn("`run_b`: needs a cloud", text)
        self.assertNotIn("run_c", text)

    def test_an_unfinished_rollout_is_no_headline(self):
        for failed, text in (([], "ready in 14 s:\n  15 times as fast"), (["exit code 2"], "no complete recorded run")):
            self.assertIn(text, figures.headline("bench-rollout", attempts(rollout(14.2, 15.43, *failed))))

    def test_a_headline_reports_nodes_that_became_not_ready(self):
        def headline(*counts):
            outcomes = (Outcome(1, [], rollout(14.2, 15.43).figures | {"rollout: most nodes NotReady": {"value": count}}) for count in counts)
            return figures.headline("bench-large", attempts(*outcomes))

        self.assertIn("up to 366 of the nodes became NotReady", headline(366, 0))
        self.assertNotIn("NotReady", headline(0))

    def test_a_headline_omits_an_attempt_that_upstream_did_not_finish(self):
        unfinished = Outcome(1, [], rollout(3, 70).figures | {"rollout: all pods ready": {"value": 3, "unit": "s"}})
        self.assertRegex(figures.headline("bench-rollout", attempts(unfinished, rollout(17, 15.9))), r"(?s)in 17 s:.*2 attempts, of which 1 failed")
        self.assertIn("no complete recorded run", figures.headline("bench-rollout", attempts(rollout(17, 15.9), unfinished)))

    def test_figures_are_ranges_over_the_attempts(self):
        runs = attempts(rollout(17, 15.9), rollout(3, 70, "exit code 2"), rollout(26, 11.2))
        self.assertRegex(figures.headline("bench-rollout", runs), r"in 17 to 26 s:\n  11 to 16 times .* in 899 MiB .*\n.*3 attempts, of which 1 failed")
        text = "\n".join(figures.rollout(runs))
        self.assertIn("| all pods ready | 3 to 26 s | 219 s | 11 to 70 |", text)
        self.assertIn("**Attempt 2 failed:** exit code 2.", text)

    def test_a_part_without_a_result_shows_none_of_another(self):
        text = "".join(pages.generated(ROOT, {"bench-rollout-bare": attempts(rollout(14.2, 15.43))}, {}).values())
        self.assertEqual(text.count("| 14 s |"), 1)
        self.assertIn("- There is no complete recorded run of 100 production-sized applications", text)
        self.assertNotIn("](rollout.svg)", text)

    def test_options_are_stated(self):
        runs = attempts(dataclasses.replace(rollout(14.2, 15.43), options={"--rounds": "1", "--settle": "30s"}))
        self.assertIn("This run had `--rounds 1 --settle 30s`.", figures.rollout(runs))
        self.assertEqual([line for line in figures.rollout(runs * 2) if "--rounds" in line], ["Each attempt had `--rounds 1 --settle 30s`."])
        self.assertEqual(figures.rollout(runs + attempts(rollout(17, 15.9)))[-1], "Attempt 1 had `--rounds 1 --settle 30s`.")
        self.assertIn("(one round)", figures.headline("bench-rollout", runs))

    def test_a_figure_that_only_some_attempts_report_names_them(self):
        failing = Outcome(1, [], rollout(3, 70).figures | {"rollout: failed requests": {"value": 0, "upstream": 1}})
        self.assertIn("| failed requests, in attempt 1 | 0 | 1 |  |", figures.rollout(attempts(failing, rollout(17, 15.9))))

    def test_the_readme_names_a_commit_once_and_only_if_the_figures_share_it(self):
        runs = attempts(rollout(14.2, 15.43))
        for commit, count, code in (("abc", 1, "commit abc"), ("def", 0, "at 2 commits")):
            recorded = {"kubectl": runs, "bench-rollout": runs, "bench-large": [dataclasses.replace(runs[0], commit=commit)]}
            text = pages.generated(ROOT, recorded, {})[ROOT / "README.md"]
            self.assertEqual(text.count("commit abc"), count)
            self.assertIn(f"version 1.2.3, {code}", text)

    def test_each_rate_of_clusterloader_has_a_column(self):
        def at(rate, seconds, *failed):
            return Outcome(1, list(failed), {"writes": {"value": seconds, "unit": "s", "limit": 1}}, options={"--pods-per-second": rate})

        lines = figures.clusterloader(attempts(at("70", 2.5, "writes: objective missed"), at("35", 0.72)))
        self.assertEqual(lines[:3:2], ["| quantity | 70 pods per second | 35 pods per second | objective |", "| writes | 2.5 s | 0.72 s | 1 s |"])
        self.assertIn("**Attempt 1 failed:** writes: objective missed.", lines)

    def test_percentages_are_not_rounded_up_to_100(self):
        outcome = Outcome(1, [], {"availability": {"value": 99.87, "unit": "%", "limit": 99.5}}, options={"--pods-per-second": "35"})
        self.assertEqual(figures.clusterloader(attempts(outcome))[2], "| availability | 99.87 % | 99.5 % |")

    def test_missed_failures_and_false_alarms_are_shown_although_the_goals_are_met(self):
        def summary(*results):
            return json.dumps({"goals": {"at most 1 missed": True, "at most 0 error": True}, "results": dict(enumerate(results))})

        failures = outputs.manifest_failures(summary(
            {"report": "a/b#1", "reconstructed": False, "outcome": "caught", "verdict": "inconclusive", "linters": ["kubectl-validate"]},
            {"report": "a/b#2", "reconstructed": True, "outcome": "missed", "verdict": "problems", "linters": []}))
        self.assertEqual((failures.passed, failures.failed), (2, []))
        self.assertEqual(figures.manifest_failures(attempts(failures))[2:5],
                         ["| a/b#1 | `inconclusive` | missed | caught |", "| a/b#2 (reconstructed) | **missed** | missed | missed |",
                          "| caught, of 2 | 1 | 0 | 1 |"])
        runs = attempts(*(outputs.manifest_releases(summary({"outcome": "safe"}, {"outcome": one})) for one in ("false problems", "safe")))
        self.assertEqual(figures.manifest_releases(runs)[2:5],
                         ["| `safe` | 1 to 2 |", "| `problems`, and true | 0 |", "| `problems`, but false | 0 to 1 |"])

    def test_a_missed_goal_of_the_manifests_fails(self):
        self.assertEqual(outputs.manifest_releases('{"goals": {"at most 20 inconclusive": false}, "results": {}}').failed, ["at most 20 inconclusive"])

    def test_tests_that_passed_only_when_repeated_are_named(self):
        runs = attempts(Outcome(92, ["run_a", "run_b"]), Outcome(93, ["run_b"], repeated=["run_c"]))
        text = "\n".join(pages.table(pages.HEADLINES, {"kubectl": runs}))
        self.assertIn("| 93 pass, **2 only when repeated**, **1 does not** | 1.2.3, 2 attempts |", text)
        self.assertTrue(text.endswith(": `run_a`, `run_c`"), text)

    def test_an_incomplete_attempt_does_not_show_that_a_test_passes(self):
        for failure in ("exit code 137", "no test ran", "sig-auth: 2 not run"):
            self.assertEqual(record.passed_when_repeated(attempts(Outcome(92, ["run_a"]), Outcome(5, [failure]))), [])

    def test_one_test_is_singular(self):
        self.assertEqual([pages.verdict(attempts(outcome)) for outcome in (Outcome(1), Outcome(1, ["a", "b"]), Outcome(2))],
                         ["1 passes", "1 passes, **2 do not**", "all 2 pass"])

    def test_the_table_of_a_failed_benchmark_says_so(self):
        measured = {"put: RATE": {"etcd": 14217, "myriad": 34556, "ratio": 2.43}}
        text = "\n".join(figures.store(attempts(Outcome(1, ["exit code 1"], measured))))
        self.assertIn("1 member | per second | 14,217 | 34,556 | 2.4 |", text)
        self.assertIn("**This run failed:** exit code 1.", text)

    def test_a_long_failure_is_shortened(self):
        text = "\n".join(figures.store(attempts(Outcome(1, ["too slow: " + "detail " * 100, "exit code 1"], {}))))
        self.assertRegex(text, r"failed:\*\* too slow:( detail){1,15} \.\.\.; exit code 1\.")

    def test_a_ratio_to_zero_is_left_empty(self):
        for ours, ratio in ((0, "NaN"), (52, "Infinity")):
            measured = {"list: EXTRA_MEMORY": {"etcd": 0, "myriad": ours, "ratio": ratio}}
            text = "\n".join(figures.store(attempts(Outcome(1, [], measured))))
            self.assertIn(f"| 0 | {ours} |  |", text)


class ProductTest(RepositoryTest):
    """Has this checkout's POMs and parts, and a few sources."""

    def setUp(self):
        super().setUp()
        shutil.copytree(ROOT / "tests/release", self.root / "tests/release", ignore=shutil.ignore_patterns("record.json"), dirs_exist_ok=True)
        self.write({f"{module}/pom.xml": (ROOT / module / "pom.xml").read_text() for module in [".", *poms.modules(ROOT)]})
        for script in ("dist/publish", "dist/release"):
            shutil.copy(ROOT / script, self.root / script, follow_symlinks=False)
        self.script("mvnw", MAVEN)
        self.script("myriad", "#!/bin/sh\n")
        self.commit({record.EXCEPTIONS: "",
                     "tests/system-tests/src/test/java/ChartLifeTest.java": '@Tag("peers") class ChartLifeTest { @Test void runs() {} }',
                     "controller-service/src/test/java/KillTest.java": '@Tag("long") class KillTest { @Test void runs() {} }'})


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
        self.assertEqual((list(outcome.figures), outcome.failed), (["rollout: time"], ["exit code 1"]))

    def test_variables_set_the_limits_that_a_part_has(self):
        outcome = self.outcome("bench-production-separate", BENCH_ROUNDS="1", BENCH_SETTLE="30s", BENCH_TIMEOUT="", BENCH_COMPACTION="")
        self.assertEqual(outcome.options, {"--settle": "30s", "--compaction": "10m"})
        self.assertEqual(list(outcome.figures), ["rollout: time", "handover: time"])
        self.assertIn("--settle 30s --compaction 10m --output json\nbench handover --output json\n", (self.root / "target/calls").read_text())


class InputsTest(ProductTest):
    def test_a_change_outdates_the_parts_that_it_can_affect(self):
        store, junit = {"robustness", "bench-store"}, {"long", "chart-life"}
        watched = store | junit | {"conformance-1.34", "kubectl"}
        files = {"pom.xml": watched, ".mvn/jvm.config": watched, "myriad": watched, "dist/checkout.sh": watched,
                 "store-service/src/main/Store.java": watched, "libs/files/src/main/Transitive.java": watched,
                 "scheduler-service/src/main/Scheduler.java": watched - store - {"long"},
                 "dashboard-service/src/main/resources/style.css": {"chart-life"},
                 "command/what-if/src/main/WhatIf.java": {"conformance-1.34", "chart-life"},
                 "helm/myriad/values.yaml": junit, "tests/fixtures/src/main/Await.java": junit | {"bench-store"},
                 "tests/upstream/kubectl/one": {"kubectl"}, "store-service/src/test/java/io/myriad/store/raft/EtcdWal.java": {"robustness"},
                 "controller-service/src/test/resources/pod.yaml": {"long"}, "libs/api-machinery/src/test/java/InTestJar.java": {"long"},
                 "apiserver-service/src/test/resources/golden/patch.jsonl": {"long"},
                 "scheduler-service/src/test/java/UnitTest.java": set(), "README.md": set(), "docs/performance/rollout.svg": set(),
                 "store-service-two/src/main/Other.java": set(), record.RECORD: set(), record.EXCEPTIONS: set()}
        used = {name: PARTS[name].inputs.among(self.root, files) for name in watched}
        for file, outdated in files.items():
            with self.subTest(file):
                self.assertEqual({name for name in watched if file in used[name]}, outdated)

    def test_a_new_test_in_another_module_outdates_its_part(self):
        before = PARTS["long"].inputs.digest(self.root)
        self.commit({"libs/cel/src/test/java/SlowTest.java": '@Tag("long") class SlowTest { @Test void runs() {} }'})
        self.assertNotEqual(PARTS["long"].inputs.digest(self.root), before)

    def test_a_new_dependency_is_followed(self):
        pom = self.root / "libs/store-api/pom.xml"
        pom.write_text(pom.read_text().replace("<dependencies>", "<dependencies><dependency><groupId>io.myriad</groupId>"
                                               "<artifactId>cel</artifactId><scope>runtime</scope></dependency>", 1))
        self.assertTrue(PARTS["robustness"].inputs.among(self.root, ["libs/cel/src/main/Cel.java"]))

    def test_the_declared_paths_exist(self):
        self.assertEqual({path for part in PARTS.values() for path in part.inputs.paths if not (ROOT / path).exists()}, set())


class PublishingTest(ProductTest):
    def record(self, name, outcome):
        self.run_parts({name: dataclasses.replace(PARTS[name], peers=(), run=lambda _: outcome)})

    def record_all(self, **others):
        for name, part in PARTS.items():
            if outcome := others.get(name, Outcome(3)):
                record.add(self.root, name, dataclasses.replace(attempts(outcome)[0], inputs=part.inputs.digest(self.root)))
        self.commit({})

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
        self.record_all()
        self.assert_published("dist/release")

    def test_the_last_attempt_decides(self):
        self.record_all()
        self.record("kubectl", Outcome(1, ["run_a"]))
        self.commit({})
        self.assert_refused("kubectl: failed: run_a")
        self.record("kubectl", Outcome(2))
        self.commit({})
        self.assert_published()

    def test_changes_to_other_tests_and_pages_keep_the_record_current(self):
        self.record_all()
        self.commit({"docs/a.svg": "", "README.md": "", "store-service/src/test/StoreTest.java": ""})
        self.assert_published()

    def test_a_change_to_the_product_outdates_it(self):
        self.record_all()
        self.commit({"scheduler-service/src/main/Scheduler.java": "2"})
        self.assert_refused("kubectl: its code has changed")
        self.assertEqual(list(runner.outdated(self.root, {name: PARTS[name] for name in ("kubectl", "robustness")})), ["kubectl"])

    def test_a_missing_part_needs_an_exception(self):
        self.record_all(charts=None)
        self.assert_refused("charts: has not run")
        self.commit({record.EXCEPTIONS: "charts\t*\tthe repositories are unavailable\n"})
        self.assert_published()

    def test_each_failure_needs_an_exception(self):
        self.record_all(kubectl=Outcome(1, ["run_a", "run_b"]))
        self.commit({record.EXCEPTIONS: "kubectl\trun_a\tneeds a cloud\ncharts\trun_b\tis of another part\n"})
        self.assert_refused("kubectl: failed: run_b")
        self.commit({record.EXCEPTIONS: "kubectl\trun_a\tneeds a cloud\nkubectl\trun_b\tneeds a cloud\n"})
        self.assert_published()

    def test_uncommitted_changes_are_refused(self):
        self.record_all()
        self.write({record.EXCEPTIONS: "# changed\n"})
        self.assert_refused("uncommitted changes")

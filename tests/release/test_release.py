"""Tests tests/release/run and dist/publish in scratch repositories, and the results in this checkout's manual."""
import contextlib
import io
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import figures
import pages
import record
import runner
from parts import PARTS, Part
from record import Outcome, ReleaseError
from workspace import Finished, Workspace

ROOT = Path(__file__).resolve().parents[2]
MAVEN = "#!/bin/sh\nmkdir -p dist/target/packages && echo package > dist/target/packages/myriad.tar.gz\n"


def part(run):
    return Part("a suite", (), run)


PASSING = part(lambda _: Outcome(3))


class ManualTest(unittest.TestCase):
    def test_the_pages_state_the_recorded_results(self):
        for page, text in pages.generated(ROOT, record.read(ROOT), record.read_exceptions(ROOT)).items():
            self.assertEqual(page.read_text(), text, "run tests/release/run --pages")

    def test_exceptions_name_existing_parts(self):
        self.assertLessEqual(set(record.read_exceptions(ROOT)), {"ci", *PARTS})

    def test_failures_and_missing_results_are_shown(self):
        result = record.Result("1.2.3", "abc", "", "", "2 cores", 1, Outcome(93, ["run_b"]))
        text = "\n".join(pages.details({"kubectl": result}, {"kubectl": {"run_b": "needs a cloud", "run_c": "passes now"}}))
        self.assertIn("| 93 pass, **1 does not** | 1.2.3, commit abc |", text)
        self.assertIn("on simulated nodes | no recorded run |", text)
        self.assertIn("`run_b`: needs a cloud", text)
        self.assertNotIn("run_c", text)

    def test_an_unfinished_rollout_is_no_headline(self):
        measured = {"rollout: all pods ready": {"value": 14.2, "unit": "s", "upstream": 219.1, "ratio": 15.43},
                    "rollout: memory, all pods ready": {"value": 898.9, "unit": "MiB", "upstream": 2263, "ratio": 2.52}}
        for failed, text in (([], "ready in 14 s:\n  15 times as fast"), (["exit code 2"], "no complete recorded run")):
            result = record.Result("1.2.3", "abc", "", "", "2 cores", 1, Outcome(2, failed, measured))
            self.assertIn(text, figures.headline("bench-rollout", result))

    def test_the_table_of_a_failed_benchmark_says_so(self):
        measured = {"put: RATE": {"etcd": 14217, "myriad": 34556, "ratio": 2.43}}
        text = "\n".join(figures.store(record.Result("1.2.3", "abc", "", "", "2 cores", 1, Outcome(1, ["exit code 1"], measured))))
        self.assertIn("1 member | per second | 14,217 | 34,556 | 2.4 |", text)
        self.assertIn("**This run failed:** exit code 1.", text)

    def test_a_ratio_to_zero_is_left_empty(self):
        for ours, ratio in ((0, "NaN"), (52, "Infinity")):
            measured = {"list: EXTRA_MEMORY": {"etcd": 0, "myriad": ours, "ratio": ratio}}
            text = "\n".join(figures.store(record.Result("1.2.3", "abc", "", "", "2 cores", 1, Outcome(1, [], measured))))
            self.assertIn(f"| 0 | {ours} |  |", text)


class RepositoryTest(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.printed = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        record.git(self.root, "init", "--quiet")
        shutil.copytree(ROOT / "tests/release", self.root / "tests/release", ignore=shutil.ignore_patterns("record.json"))
        (self.root / "dist").mkdir()
        for script in ("tests/release/run", "dist/publish"):
            shutil.copy(ROOT / script, self.root / script)
        (self.root / "mvnw").touch(0o755)
        self.commit({".gitignore": "target/\n__pycache__/\n", "pom.xml": "<revision>1.2.3</revision>", "mvnw": MAVEN,
                     "store/src/main/Store.java": "1", record.EXCEPTIONS: ""})

    def write(self, files):
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)

    def commit(self, files):
        self.write(files)
        record.git(self.root, "add", "--all")
        record.git(self.root, "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgSign=false",
                   "commit", "--quiet", "--allow-empty", "--message=change")

    def run_parts(self, parts):
        return runner.run_parts(self.root, parts, lambda: None)


class RunnerTest(RepositoryTest):
    def test_a_result_names_version_and_commit(self):
        self.assertTrue(self.run_parts({"a": PASSING}))
        result = record.read(self.root)["a"]
        self.assertEqual((result.version, result.outcome), ("1.2.3", Outcome(3)))
        self.assertTrue(record.git(self.root, "rev-parse", "HEAD").startswith(result.commit))

    def test_an_interrupted_run_continues_with_its_intermediate_results(self):
        def interrupted(work):
            work.prepare("sh", "-c", f"echo half > {work.directory}/progress")
            raise KeyboardInterrupt

        parts = {"a": PASSING, "b": part(interrupted), "c": PASSING}
        self.assertRaises(KeyboardInterrupt, self.run_parts, parts)
        self.assertEqual(list(runner.outdated(self.root, parts)), ["b", "c"])
        seen = []
        reader = part(lambda work: seen.append(work.text("progress")) or Outcome(1))
        self.run_parts({"b": reader})
        self.run_parts({"b": reader})
        self.assertEqual(seen, ["half\n", ""])

    def test_an_interrupted_maven_run_keeps_the_results_of_its_finished_classes(self):
        selections = []

        def maven(name, verdict, interrupt):
            def run(*command):
                selections.extend(word for word in command if word.startswith("-Dtest="))
                self.write({f"store/target/surefire-reports/TEST-io.{name}.xml":
                            f'<testsuite><testcase classname="io.{name}" name="runs">{verdict}</testcase></testsuite>'})
                if interrupt:
                    raise KeyboardInterrupt
                return Finished(0, "")
            return mock.patch.object(Workspace, "run", side_effect=run)

        with maven("FirstTest", "<failure/>", interrupt=True):
            self.assertRaises(KeyboardInterrupt, self.run_parts, {"long": PARTS["long"]})
        with maven("SecondTest", "", interrupt=False):
            self.run_parts({"long": PARTS["long"]})
        self.assertEqual(selections, ["-Dtest=*Test", "-Dtest=*Test,!io.FirstTest"])
        self.assertEqual(record.read(self.root)["long"].outcome, Outcome(1, ["FirstTest.runs"]))

    def test_a_part_that_cannot_start_has_no_result_and_stops_no_other(self):
        self.assertFalse(self.run_parts({"a": part(lambda work: work.prepare("false")), "b": PASSING}))
        self.assertEqual(list(record.read(self.root)), ["b"])
        self.assertIn("false exited with 1", self.printed.getvalue())

    def test_code_that_changes_during_a_run_gets_no_result(self):
        for change in (self.commit, self.write):
            files = {"store/src/main/Store.java": change.__name__}
            self.assertFalse(self.run_parts({"a": part(lambda _, change=change, files=files: change(files) or Outcome(1))}))
        self.assertEqual(record.read(self.root), {})

    def test_damaged_files_are_errors(self):
        self.write({record.RECORD: '{"a": 1}', record.EXCEPTIONS: "kubectl\trun_b\n"})
        self.assertRaisesRegex(ReleaseError, "record.json is invalid", record.read, self.root)
        self.assertRaisesRegex(ReleaseError, "exceptions.tsv:1", record.read_exceptions, self.root)


class PublishingTest(RepositoryTest):
    def record_all(self, **others):
        self.run_parts({name: others.get(name, PASSING) for name in PARTS if others.get(name, PASSING)})
        self.commit({})

    def release(self):
        done = subprocess.run(["dist/publish", "--files", "target/published"], cwd=self.root, capture_output=True, text=True,
                              timeout=60, check=False)
        self.assertEqual((self.root / "target/published/myriad.tar.gz").exists(), done.returncode == 0)
        return done

    def assert_refused(self, reason):
        done = self.release()
        self.assertEqual(done.returncode, 1)
        self.assertIn(reason, done.stderr)
        self.assertFalse((self.root / "dist/target").exists())

    def assert_published(self):
        done = self.release()
        self.assertEqual(done.stdout, "Myriad 1.2.3 is published.\n", done.stderr)

    def test_changes_to_tests_and_pages_keep_the_record_current(self):
        self.record_all()
        self.commit({"docs/a.svg": "", "README.md": "", "store/src/test/StoreTest.java": ""})
        self.assert_published()

    def test_a_change_to_the_product_outdates_it(self):
        self.record_all()
        self.commit({"store/src/main/Store.java": "2"})
        self.assert_refused("kubectl: the product's code has changed")

    def test_a_missing_part_needs_an_exception(self):
        self.record_all(charts=None)
        self.assert_refused("charts: has not run")
        self.commit({record.EXCEPTIONS: "charts\t*\tthe repositories are unavailable\n"})
        self.assert_published()

    def test_each_failure_needs_an_exception(self):
        self.record_all(kubectl=part(lambda _: Outcome(1, ["run_a", "run_b"])))
        self.commit({record.EXCEPTIONS: "kubectl\trun_a\tneeds a cloud\ncharts\trun_b\tis of another part\n"})
        self.assert_refused("kubectl: failed: run_b")
        self.commit({record.EXCEPTIONS: "kubectl\trun_a\tneeds a cloud\nkubectl\trun_b\tneeds a cloud\n"})
        self.assert_published()

    def test_uncommitted_changes_are_refused(self):
        self.record_all()
        self.write({record.EXCEPTIONS: "# changed\n"})
        self.assert_refused("uncommitted changes")

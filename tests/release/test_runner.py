"""Tests running parts, with scripts in place of Myriad, Maven and the suites."""
import os
import select
import shutil
import signal
import subprocess
import sys
import threading
from unittest import mock

import inventory
import record
import runner
from parts import PARTS, Part
from record import Outcome, ReleaseError
from scratch import POM, ROOT, RepositoryTest, report
from workspace import Finished, Workspace

DEADLINE_SECONDS = 60
# Fails if another of these commands runs at the same time, or has done so.
EXCLUSIVE = '#!/bin/sh\nmkdir target/busy && echo "${0##*/} $*" >> target/calls && rmdir target/busy\n'


def part(run, mostly_waits=False, peers=(), needs_command=False):
    return Part("a suite", peers, run, needs_command=needs_command, mostly_waits=mostly_waits)


PASSING = part(lambda _: Outcome(3))


class RunnerTest(RepositoryTest):
    def test_a_result_names_version_and_commit(self):
        self.assertTrue(self.run_parts({"a": PASSING}))
        [result] = record.read(self.root)["a"]
        self.assertEqual((result.version, result.outcome), ("1.2.3", Outcome(3)))
        self.assertTrue(record.git(self.root, "rev-parse", "HEAD").startswith(result.commit))

    def test_a_result_that_is_being_saved_is_no_change_of_code(self):
        changes = []
        with mock.patch("pathlib.Path.replace", lambda *_: changes.append(record.changes_since(self.root, "HEAD"))):
            self.assertTrue(self.run_parts({"a": PASSING}))
        self.assertEqual(changes, [[]])

    def test_a_part_keeps_the_attempts_of_the_latest_version_that_ran_it(self):
        def recorded(name):
            return [(attempt.version, attempt.outcome) for attempt in record.read(self.root)[name]]

        self.run_parts({"a": part(lambda _: Outcome(2, ["flaky"])), "b": PASSING})
        self.commit({"store/src/main/Store.java": "2"})
        self.run_parts({"a": PASSING})
        self.assertEqual(recorded("a"), [("1.2.3", Outcome(2, ["flaky"])), ("1.2.3", Outcome(3))])
        self.assertEqual(len({attempt.commit for attempt in record.read(self.root)["a"]}), 2)
        self.commit({"pom.xml": POM.replace("1.2.3", "1.3.0")})
        self.run_parts({"a": PASSING})
        self.assertEqual((recorded("a"), recorded("b")), ([("1.3.0", Outcome(3))], [("1.2.3", Outcome(3))]))

    def test_an_interrupted_run_continues_with_its_intermediate_results(self):
        def interrupted(work):
            work.prepare("sh", "-c", f"echo half > {work.directory}/progress")
            raise KeyboardInterrupt

        parts = {"a": PASSING, "b": part(interrupted), "c": PASSING}
        self.assertRaises(KeyboardInterrupt, self.run_parts, parts)
        self.assertEqual(list(record.not_run_on_this_code(self.root, list(parts), record.read(self.root))), ["b", "c"])
        self.commit({"docs/results.md": ""})
        seen = []
        reader = part(lambda work: seen.append(work.text("progress")) or Outcome(1))
        self.run_parts({"b": reader})
        self.run_parts({"b": reader})
        self.assertEqual(seen, ["half\n", ""])

    def test_a_part_that_cannot_start_has_no_result_and_stops_no_other(self):
        self.assertFalse(self.run_parts({"a": part(lambda work: work.prepare("false")), "b": PASSING}))
        self.assertEqual(list(record.read(self.root)), ["b"])
        self.assertIn("false exited with 1", self.printed.getvalue())

    def test_code_that_changes_during_a_run_gets_no_result(self):
        for change in (self.commit, self.write):
            files = {"store/src/main/Store.java": change.__name__}
            self.assertFalse(self.run_parts({"a": part(lambda _, change=change, files=files: change(files) or Outcome(1))}))
        self.assertEqual(record.read(self.root), {})

    def test_a_second_run_in_the_checkout_is_refused(self):
        self.run_parts({"a": part(lambda _: self.assertRaisesRegex(ReleaseError, "already running", self.run_parts, {"b": PASSING}) or Outcome(1))})
        self.assertEqual(list(record.read(self.root)), ["a"])

    def test_damaged_files_are_errors(self):
        self.write({record.RECORD: '{"a": 1}', record.EXCEPTIONS: "kubectl\trun_b\n"})
        self.assertRaisesRegex(ReleaseError, "record.json is invalid", record.read, self.root)
        self.assertRaisesRegex(ReleaseError, "exceptions.tsv:1", record.read_exceptions, self.root)


class SideBySideTest(RepositoryTest):
    def beside(self):
        return {name: attempts[-1].side_by_side for name, attempts in record.read(self.root).items()}

    def test_waiting_parts_run_together_after_their_builds_and_others_alone(self):
        def talking(command):
            """Its process ends only if that of the other part has the pipe open at the same time."""
            def run(work):
                work.prepare("timeout", str(DEADLINE_SECONDS), "sh", "-c", f"{command} target/pipe")
                return Outcome(len((self.root / "target/calls").read_text().splitlines()))
            return part(run, mostly_waits=True, peers=("helm",), needs_command=True)

        for name in ("myriad", "tests/upstream/build.sh"):
            self.script(name, EXCLUSIVE)
        self.commit({"target/calls": ""})
        os.mkfifo(self.root / "target/pipe")
        self.assertTrue(self.run_parts({"a": talking("cat"), "alone": PASSING, "b": talking("echo >")}))
        self.assertEqual(self.beside(), {"a": ["b"], "b": ["a"], "alone": []})
        self.assertEqual((self.root / "target/calls").read_text(), "build.sh helm\nmyriad build\n" * 2)
        self.assertEqual([record.read(self.root)[name][0].outcome.passed for name in "ab"], [4, 4])

    def test_jobs_limit_the_parts_that_run_at_once(self):
        for jobs in (1, 2):
            slots, together = threading.Semaphore(jobs), threading.Barrier(jobs, timeout=DEADLINE_SECONDS)

            def run(work, slots=slots, together=together):
                self.assertTrue(slots.acquire(blocking=False))
                together.wait()
                work.prepare("true")
                slots.release()
                return Outcome(1)

            self.assertTrue(self.run_parts({name: part(run, mostly_waits=True) for name in "abcd"}, jobs))
            self.assertEqual([bool(others) for others in self.beside().values()], [jobs > 1] * 4)

    def test_only_conformance_on_simulated_nodes_and_charts_share_the_machine(self):
        self.assertEqual([list(group) for group in runner.groups(PARTS, runner.SIDE_BY_SIDE_MAX) if len(group) > 1],
                         [["conformance-simulated", "conformance-1.34", "conformance-1.35", "conformance-1.36", "charts"]])

    def test_ctrl_c_ends_all_commands_and_removes_their_clusters(self):
        shutil.copytree(ROOT / "tests/release", self.root / "tests/release", ignore=shutil.ignore_patterns("record.json"), dirs_exist_ok=True)
        self.script("tests/upstream/build.sh", "#!/bin/sh\n")
        self.script("myriad", '#!/bin/sh\ncase $1 in\n'
                    'create) mkdir target/creating "$MYRIAD_HOME" && rmdir target/creating ;;\ndelete) rm -rf "$MYRIAD_HOME" ;;\nesac\n')
        self.script("tests/upstream/conformance/run", f"#!{sys.executable}\nimport os, signal\nsignal.alarm({DEADLINE_SECONDS})\n"
                    "print(os.getpid(), file=open('target/started', 'w'), flush=True)\nsignal.pause()\n")
        self.commit({"target/calls": ""})
        os.mkfifo(self.root / "target/started")
        started = self.enterContext(open(self.root / "target/started", "r+b", buffering=0))
        command = ["tests/release/run", "--jobs", "2", "conformance-1.34", "conformance-1.35", "conformance-1.36", "bench-large"]
        process = self.enterContext(subprocess.Popen(command, cwd=self.root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        self.addCleanup(process.terminate)
        suites = []
        while len(suites) < 2:
            self.assertTrue(select.select([started], [], [], DEADLINE_SECONDS)[0], "the suites have not started")
            suites.append(int(started.readline()))
        self.assertEqual(len(list(self.root.glob("target/release/*/home"))), 2)

        process.send_signal(signal.SIGINT)
        output = process.communicate(timeout=DEADLINE_SECONDS)[0]

        self.assertEqual(process.returncode, 130, output)
        for suite in suites:
            self.assertRaises(ProcessLookupError, os.kill, suite, 0)
        self.assertEqual((list(self.root.glob("target/release/*/home")), record.read(self.root)), ([], {}))
        self.assertIn("  conformance-1.35: ./myriad create cluster --kubernetes-version 1.35", output)
        self.assertNotRegex(output, "1.36: ./myriad create|bench-large")


class MavenTest(RepositoryTest):
    def setUp(self):
        super().setUp()
        tests = [inventory.Test("store", f"io.{name}", method, frozenset(["long"])) for name in ("FirstTest", "SecondTest") for method in ("one", "two")]
        self.enterContext(mock.patch.object(inventory, "discover", return_value=tests))

    def maven(self, *, interrupt=False, log="", exit_code=0, **reports):
        """Runs the part "long" with a Maven that writes these reports. Returns its arguments."""
        def run(*_):
            self.write({f"store/target/surefire-reports/TEST-io.{name}.xml": text for name, text in reports.items()})
            if log:
                self.write({"target/release/long/1.out": log})
            if interrupt:
                raise KeyboardInterrupt
            return Finished(exit_code, "")

        with mock.patch.object(Workspace, "run", side_effect=run) as command:
            if interrupt:
                self.assertRaises(KeyboardInterrupt, self.run_parts, {"long": PARTS["long"]})
            else:
                self.run_parts({"long": PARTS["long"]})
        return command.call_args.args

    def outcome(self):
        return record.read(self.root)["long"][-1].outcome

    def test_an_interrupted_maven_run_keeps_the_results_of_its_finished_classes(self):
        first = self.maven(interrupt=True, FirstTest=report(one="<failure/>", two=""))
        second = self.maven(SecondTest=report(one="", two=""))
        self.assertLessEqual({"-DexcludedGroups=none", "-Dgroups=long & !peers", "-Dtest=Test*,*Test,*Tests,*TestCase"}, set(first))
        self.assertIn("-Dtest=Test*,*Test,*Tests,*TestCase,!io.FirstTest", second)
        self.assertEqual(self.outcome(), Outcome(3, ["FirstTest.one"]))

    def test_a_failure_in_an_unfinished_class_is_not_hidden_by_its_repetition(self):
        self.maven(interrupt=True, FirstTest=report(one="<error/>"), SecondTest="<testsuite><testc")
        self.maven(interrupt=True)
        self.assertNotIn("!io.", " ".join(self.maven(FirstTest=report(one="", two=""), SecondTest=report(one="", two=""))))
        self.assertEqual(self.outcome(), Outcome(4, repeated=["FirstTest.one"]))

    def test_a_failure_whose_report_was_lost_is_not_hidden(self):
        self.maven(interrupt=True, log="[ERROR] Tests run: 2, Failures: 1, Time elapsed: 4.3 s <<< FAILURE! -- in io.FirstTest\n"
                                       "[ERROR] io.FirstTest.two(Path)[1] -- Time elapsed: 0.1 s <<< FAILURE!\n")
        self.maven(FirstTest=report(one="", two=""), SecondTest=report(one="", two=""))
        self.assertEqual(self.outcome(), Outcome(4, repeated=["FirstTest.two"]))

    def test_a_test_that_is_skipped_or_has_no_report_fails(self):
        self.write({"store/target/surefire-reports/TEST-io.SecondTest.xml": report(one="", two="")})
        self.maven(FirstTest=report(one="", two="<skipped/>"), exit_code=1)
        self.assertEqual(self.outcome(), Outcome(1, ["FirstTest.two", "SecondTest.one", "SecondTest.two", "exit code 1"]))

"""Checks that CI or a part of the release runs each kind of test, and tests the inventory and ran.py."""
import re
import unittest
from pathlib import PurePosixPath

import inventory
import poms
import ran
import record
from parts import PARTS
from record import ReleaseError
from scratch import ROOT, RepositoryTest, report


class CheckoutTest(unittest.TestCase):
    def test_each_combination_of_excluded_tags_belongs_to_one_part(self):
        tags = re.findall(r"\w+", poms.setting(ROOT, "excludedGroups"))
        tests = [inventory.Test("a", name, "runs", frozenset(tag for index, tag in enumerate(tags) if subset >> index & 1))
                 for subset in range(1, 2 ** len(tags)) for name in ("SomeTest", "SomeTests", "ChartLifeTest")]
        self.assertCountEqual([test for part in PARTS.values() if part.tests for test in part.tests.of(tests)], tests)

    def test_the_tag_ci_covers_each_area(self):
        files = record.git(ROOT, "grep", "-l", "-F", '@Tag("ci")', "--", "*.java").splitlines()
        tags = {tag for file in files for tag in re.findall(r'@Tag\("(\w+)"\)', (ROOT / file).read_text())}
        self.assertEqual({"containers", "packages", "browser", "imports", "operators", "replicated"} - tags, set())

    def test_ci_runs_each_python_test(self):
        scripts = re.sub(r"(?m)^\s*#.*", "", (ROOT / ".ci/run").read_text() + (ROOT / "tools/checks/lint").read_text())
        directories = re.findall(r"unittest discover .*--start-directory (\S+)", scripts)
        files = map(PurePosixPath, record.git(ROOT, "ls-files", ":(glob)**/test_*.py").splitlines())
        self.assertEqual([str(file) for file in files if str(file.parent) not in directories and file.name not in scripts], [])


class InventoryTest(RepositoryTest):
    def test_tests_that_nothing_selects_are_found(self):
        self.write({"store/src/test/java/io/ATest.java": "launch(Launched.class);"})
        classes = {"Misnamed": "", "StoreIT": "", "LongTest": "long clients", "ATest": "", "ATest$StaticTest": "", "ATest$Launched": ""}
        tests = inventory.parse(self.root, "".join(f"store\tio.{name}\truns\t{tags}\n" for name, tags in classes.items()))
        self.assertEqual(ran.never_run(self.root, tests), ["io.ATest$StaticTest.runs", "io.Misnamed.runs", "io.StoreIT.runs"])

    def test_tests_that_a_report_cannot_tell_apart_are_refused(self):
        self.assertRaisesRegex(ReleaseError, "several tests named runs", inventory.parse, self.root, "store\tio.ATest\truns\t\n" * 2)

    def test_a_pom_that_selects_tests_is_refused(self):
        self.write({"store/pom.xml": "<project><plugin><artifactId>maven-surefire-plugin</artifactId>"
                                     "<configuration><excludes/></configuration></plugin></project>"})
        self.assertRaisesRegex(ReleaseError, "store/pom.xml selects tests with <excludes>", inventory.run_by_ci, self.root,
                               inventory.parse(self.root, "store\tio.ATest\truns\t\n"))

    def test_tag_expressions(self):
        self.assertEqual([inventory.matches(expression, frozenset("a")) for expression in ("a | b & c", "(a | b) & c", "!a | a", "!(a | b)")],
                         [True, False, True, False])
        self.assertRaisesRegex(ReleaseError, "cannot evaluate", inventory.matches, "a | any()", frozenset("a"))


class RanTest(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.write({record.EXCEPTIONS: "ci\tATest.listed\tneeds another system\n", "test-kit/library/pom.xml": "<project/>"})
        self.discovered = "store\tio.ATest\tlisted\t\nstore\tio.ATest\teach\t\nstore\tio.ATest\treleased\tlong\n"

    def objections(self, text=None):
        self.write({"store/target/surefire-reports/TEST-io.ATest.xml": text} if text else {})
        tests = inventory.run_by_ci(self.root, inventory.parse(self.root, self.discovered))
        return [line.partition(";")[0] for line in ran.objections(self.root, tests)]

    def test_only_listed_tests_may_be_skipped(self):
        self.assertEqual(self.objections(report(listed="<skipped/>", each="", released="<failure/>")), [])
        cases = {"each(Case)[1]": "", "each(Case)[2]": '<skipped message="no shell"/>', "each(Case)[3]": "<skipped>no promtool\nat a frame</skipped>"}
        self.assertEqual(self.objections(report(listed='<failure message="wrong"/>', **cases)),
                         ["ATest.each: skipped: no promtool", "ATest.each: skipped: no shell", "ATest.listed: failure: wrong"])

    def test_a_class_without_a_report_or_aborted_in_its_setup_has_not_run(self):
        for text in (None, '<testsuite name="io.ATest" tests="0" skipped="0"/>'):
            self.assertEqual(self.objections(text), ["ATest.each: no report", "ATest.listed: no report"])

    def test_a_failed_teardown_counts(self):
        self.assertEqual(self.objections(report(listed="", each="", **{"": '<error message="leak"/>'})), ["ATest: error: leak"])

    def test_ci_also_has_the_tag_ci_and_the_library(self):
        self.discovered += "store\tio.ATest\tslow\tfaults ci\ntest-kit/library\tio.BIT\truns\t\n"
        self.assertEqual(self.objections(report(listed="", each="")), ["ATest.slow: no report", "BIT.runs: no report"])
        self.write({"test-kit/library/target/failsafe-reports/TEST-io.BIT$Inner.xml": report(runs=""),
                    "store/target/surefire-reports/TEST-io.ATest-ci.xml": report(slow="")})
        self.assertEqual(self.objections(), [])

    def test_ci_without_tests_fails(self):
        self.assertEqual(ran.objections(self.root, []), ["JUnit has discovered no test"])

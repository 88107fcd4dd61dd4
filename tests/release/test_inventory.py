"""Checks that CI or a part of the release runs each test of this checkout, and tests the inventory and ran.py."""
import re
import unittest
from pathlib import PurePosixPath

import inventory
import poms
import ran
import record
from inventory import Selection
from parts import PARTS
from record import ReleaseError
from scratch import ROOT, RepositoryTest, report


def selected_by_parts(tests, modules):
    return {name: part.inputs.tests.of(tests, modules) for name, part in PARTS.items() if part.inputs.tests}


def never_run(root):
    tests = inventory.read(root)
    steps = [*inventory.ci_steps(root).values(), *selected_by_parts(tests, poms.modules(root)).values()]
    return sorted(f"{test.top_level_class}.{test.method}" for test in set(tests).difference(*steps))


class CheckoutTest(unittest.TestCase):
    def test_ci_or_a_part_runs_each_test(self):
        self.assertEqual(never_run(ROOT), [], "check the names of their classes, and their tags")

    def test_each_combination_of_excluded_tags_belongs_to_one_part(self):
        tags = re.findall(r"\w+", poms.setting(ROOT, "excludedGroups"))
        tests = [inventory.Test("a", name, "runs", frozenset(tag for index, tag in enumerate(tags) if subset >> index & 1))
                 for subset in range(1, 2 ** len(tags)) for name in ("SomeTest", "SomeTests", "ChartLifeTest")]
        self.assertCountEqual([test for selected in selected_by_parts(tests, ["a"]).values() for test in selected], tests)

    def test_the_tag_ci_covers_each_area(self):
        tags = {tag for test in Selection("ci").tests(ROOT) for tag in test.tags}
        self.assertEqual({"containers", "packages", "browser", "imports", "operators", "replicated"} - tags, set())

    def test_the_pages_that_a_part_executes_are_among_its_inputs(self):
        for name, tests in selected_by_parts(inventory.read(ROOT), poms.modules(ROOT)).items():
            for file in {ROOT / test.module / "src/test/java" / f"{test.top_level_class.replace('.', '/')}.java" for test in tests}:
                pages = re.findall(r'"([\w-]+\.md)"', file.read_text()) if "DocExample" in file.read_text() else []
                self.assertLessEqual({f"docs/{page}" for page in pages}, set(PARTS[name].inputs.paths))

    def test_ci_runs_each_python_test(self):
        scripts = re.sub(r"(?m)^\s*#.*", "", (ROOT / ".ci/run").read_text() + (ROOT / "tools/checks/lint").read_text())
        directories = re.findall(r"unittest discover .*--start-directory (\S+)", scripts)
        files = map(PurePosixPath, record.git(ROOT, "ls-files", ":(glob)**/test_*.py").splitlines())
        self.assertEqual([str(file) for file in files if str(file.parent) not in directories and file.name not in scripts], [])


class InventoryTest(RepositoryTest):
    def sources(self, **classes):
        self.write({f"store/src/test/java/io/{name}.java": f"package io;\n{text}" for name, text in classes.items()})

    def tags(self):
        return {test.name: " ".join(sorted(test.tags)) for test in inventory.read(self.root)}

    def test_tests_and_tags_are_inherited(self):
        self.write({"store/src/main/java/base/Target.java": "package base; import org.junit.*; public abstract class Target<T> { @TestFactory S each() {} }"})
        self.sources(Contract='import base.Target; @Tag("long") abstract class Contract extends Target<List<int[]>> { @Tag("a") @Test void old() {} }',
                     Shared='@Tag("b") interface Shared { @Test default void shared() {} }',
                     ATest='''@Tags({@Tag("c"), @Tag(value = "d")}) final class ATest extends Contract implements Runnable, Shared {
                         @Override @RepeatedTest(2) void old() {}
                         @Nested @Tag("e") class Inner { @org.junit.jupiter.api.Test <T> void inner(@TempDir Path p) throws E {} }
                         @ArchTest @ArchTag("f") static final ArchRule RULE = rule(() -> { return a < b; }); }''')
        self.assertEqual(self.tags(), {"ATest.each": "b c d long", "ATest.old": "b c d long", "ATest.shared": "b c d long",
                                       "ATest.inner": "b c d e long", "ATest.RULE": "f"})

    def test_comments_and_literals_are_not_code(self):
        self.sources(ATest=r'''class ATest { /* @Test void a() { */ // @Tag("long")
            char c = '}', q = '"'; String s = "\"} @Test //", t = """
                "" \""" } @Test void b() {}""";
            enum E { A { void f() {} }, B(1); } record R(int record) {} static { }
            @ParameterizedTest @ValueSource(classes = {R.class}) void record(Class<?> type) { new Object() { }; } }''')
        self.assertEqual(self.tags(), {"ATest.record": ""})

    def test_tests_that_nothing_selects_are_found(self):
        self.write({"other/src/test/java/OutsideTest.java": "class OutsideTest { @Test void runs() {} }"})
        self.sources(Misnamed="class Misnamed { @Test void runs() {} }", StoreIT="class StoreIT { @Test void runs() {} }",
                     UnusedTest="abstract class UnusedTest { @Test void runs() {} }",
                     LongTest='@Tag("long") @Tag("clients") class LongTest { @Test void runs() {} }',
                     ATest="""class ATest { class Inner { @Test void runs() {} } @Nested static class Static { @Test void runs() {} }
                         static class Launched { @Test void runs() {} } @Test void launches() { launch(Launched.class); } }""")
        self.assertEqual(never_run(self.root), [f"{name}.runs" for name in ("OutsideTest", "io.ATest.Inner", "io.ATest.Static", "io.Misnamed",
                                                                          "io.StoreIT", "io.UnusedTest")])

    def test_what_could_hide_a_test_is_refused(self):
        self.sources(Base="abstract class Base { @Test void runs() {} }")
        for source, reason in (("@Tag(Tags.LONG) class ATest {}", "not a literal"), ('@Tag("long") @interface ATest {}', "stands for"),
                               ("class ATest extends Unknown {}", "superclass Unknown"), ("class ATest { @Test void a() {", "ends within"),
                               ("class ATest extends Base { @Override void runs() {} }", "inherited test"),
                               ("class ATest { @Test private void a() {} }", "static or private"),
                               ("class ATest { @Test void a() {} @Test void a(Path p) {} }", "apart"),
                               ("class ATest { @Test void a() {} @Nested class B { @Test void a() {} } }", "repeats"),
                               ("class ATest { void a() { class Local { @Test void b() {} } } }", "local class"),
                               ("class ATest { @ArchTest static ArchTests all = ArchTests.in(Rules.class); }", "ArchTests")):
            with self.subTest(source):
                self.sources(ATest=source)
                self.assertRaisesRegex(ReleaseError, f"ATest.java: .*{reason}", inventory.read, self.root)

    def test_a_pom_that_selects_tests_is_refused(self):
        self.write({"store/pom.xml": "<project><plugin><artifactId>maven-surefire-plugin</artifactId>"
                                     "<configuration><excludes/></configuration></plugin></project>"})
        self.assertRaisesRegex(ReleaseError, "store/pom.xml selects tests with <excludes>", inventory.ci_steps, self.root)

    def test_tag_expressions(self):
        self.assertEqual([inventory.matches(expression, frozenset("a")) for expression in ("a | b & c", "(a | b) & c", "!a | a", "!(a | b)")],
                         [True, False, True, False])
        self.assertRaisesRegex(ReleaseError, "cannot evaluate", inventory.matches, "a | any()", frozenset("a"))


class RanTest(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.write({record.EXCEPTIONS: "ci\tATest.listed\tneeds another system\n",
                    "store/src/test/java/io/ATest.java": """package io; class ATest { @Test void listed() {} @ParameterizedTest void each() {}
                        @Test @Tag("faults") @Tag("ci") void slow() {} @Test @Tag("long") void released() {} }"""})

    def objections(self, step, text=None):
        self.write({"store/target/surefire-reports/TEST-io.ATest.xml": text} if text else {})
        return [line.partition(";")[0] for line in ran.objections(self.root, inventory.ci_steps(self.root)[step])]

    def test_only_listed_tests_may_be_skipped(self):
        self.assertEqual(self.objections("verify", report(listed="<skipped/>", each="", released="<failure/>")), [])
        cases = {"each(Case)[1]": "", "each(Case)[2]": '<skipped message="no shell"/>', "each(Case)[3]": "<skipped>no promtool\nat a frame</skipped>"}
        self.assertEqual(self.objections("verify", report(listed='<failure message="wrong"/>', **cases)),
                         ["ATest.each: skipped: no promtool", "ATest.each: skipped: no shell", "ATest.listed: failure: wrong"])

    def test_a_class_without_a_report_or_aborted_in_its_setup_has_not_run(self):
        for text in (None, '<testsuite name="io.ATest" tests="0" skipped="0"/>'):
            self.assertEqual(self.objections("verify", text), ["ATest.each: no report", "ATest.listed: no report"])

    def test_a_failed_teardown_counts(self):
        self.assertEqual(self.objections("verify", report(listed="", each="", **{"": '<error message="leak"/>'})), ["ATest: error: leak"])

    def test_the_tagged_step_has_the_tag_ci_and_the_library(self):
        self.write({"test-kit/library/src/test/java/io/BIT.java": "package io; class BIT { @Nested class Inner { @Test void runs() {} } }"})
        self.assertEqual(self.objections("tagged", report(listed="", each="")), ["ATest.slow: no report", "BIT.runs: no report"])
        self.write({"test-kit/library/target/failsafe-reports/TEST-io.BIT$Inner.xml": report(runs="")})
        self.assertEqual(self.objections("tagged", report(slow="")), [])

    def test_a_step_without_tests_fails(self):
        self.assertEqual(self.objections("examples"), ["the sources have no such test"])

"""Lists the tests that JUnit discovers, and evaluates which of them a Maven command runs."""
import ast
import collections
import fnmatch
import functools
import os
import subprocess
from dataclasses import dataclass
from pathlib import Path

import poms
from record import ReleaseError, git

SUREFIRE_CLASSES = ("Test*", "*Test", "*Tests", "*TestCase")
FAILSAFE_CLASSES = ("IT*", "*IT", "*ITCase")
LIBRARY = "test-kit/library"
NO_TAG = "none"
FIXTURES = "tests/fixtures"
SELECTING_PARAMETERS = ("includes", "excludes", "includesFile", "excludesFile", "groups", "excludedGroups", "test", "skip", "skipTests")


@dataclass(frozen=True)
class Test:
    """top_level_class: its qualified name. The tests of a @Nested class count as those of the class around it"""

    module: str
    top_level_class: str
    method: str
    tags: frozenset[str]

    @property
    def simple_class(self) -> str:
        return self.top_level_class.rpartition(".")[2]

    @property
    def name(self) -> str:
        return f"{self.simple_class}.{self.method}"


@functools.lru_cache(1000)
def matches(expression: str, tags: frozenset[str]) -> bool:
    """Evaluates a tag expression of JUnit. Its operators have the precedence of Python's ~, & and |."""
    def value(node: ast.expr) -> bool:
        match node:
            case ast.Name(tag):
                return tag in tags
            case ast.UnaryOp(ast.Invert(), operand):
                return not value(operand)
            case ast.BinOp(left, ast.BitAnd(), right):
                return value(left) & value(right)
            case ast.BinOp(left, ast.BitOr(), right):
                return value(left) | value(right)
        raise SyntaxError

    try:
        return value(ast.parse(" ".join(expression.replace("!", "~").split()), mode="eval").body)
    except SyntaxError:
        raise ReleaseError(f"cannot evaluate the tag expression '{expression}'") from None


@dataclass(frozen=True)
class Selection:
    """
    The tests of one Maven command.

    groups: a tag expression
    classes: patterns of simple names; those that begin with ! exclude
    """

    groups: str
    classes: tuple[str, ...] = SUREFIRE_CLASSES

    def arguments(self, *, without: list[str]) -> list[str]:
        """Returns Maven's arguments for this selection without some classes."""
        return [f"-DexcludedGroups={NO_TAG}", f"-Dgroups={self.groups}", f"-Dtest={','.join([*self.classes, *(f'!{name}' for name in without)])}"]

    def of(self, tests: list[Test]) -> list[Test]:
        def named(test: Test) -> bool:
            found = [pattern for pattern in self.classes if fnmatch.fnmatchcase(test.simple_class, pattern.removeprefix("!"))]
            return bool(found) and not any(pattern.startswith("!") for pattern in found) and "$" not in test.simple_class

        return [test for test in tests if matches(self.groups, test.tags) and NO_TAG not in test.tags and named(test)]


def is_example(module: str) -> bool:
    return module.startswith("examples/")


def run_by_ci(root: Path, tests: list[Test]) -> list[Test]:
    """Returns the tests that the commands of .ci/run select."""
    for module in {"", *(test.module for test in tests)}:
        for plugin in poms.read(root, module).iterfind(".//{*}plugin"):
            if plugin.findtext("{*}artifactId") in ("maven-surefire-plugin", "maven-failsafe-plugin"):
                for parameter in SELECTING_PARAMETERS:
                    if plugin.find(f".//{{*}}configuration/{{*}}{parameter}") is not None:
                        raise ReleaseError(f"{Path(module, 'pom.xml')} selects tests with <{parameter}>, which the inventory cannot evaluate")
    untagged = f"!({poms.setting(root, 'excludedGroups')})"
    return [*Selection(f"ci | {untagged}").of(tests), *Selection(untagged, FAILSAFE_CLASSES).of([test for test in tests if test.module == LIBRARY])]


def output(root: Path, *command: str) -> str:
    done = subprocess.run(command, cwd=root, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if done.returncode:
        raise ReleaseError(f"cannot list the tests: {command[0]} exited with {done.returncode}:\n{done.stdout[-2000:]}{done.stderr[:4000]}")
    return done.stdout


def discover(root: Path, *, with_examples: bool = False) -> list[Test]:
    """Compiles the tests, and returns those that JUnit finds. The examples need the artifacts of `./mvnw -Pdist install`."""
    sources = git(root, "ls-files", "--cached", "--others", "--exclude-standard", "*/src/test/java/*.java").splitlines()
    modules = sorted(module for module in {file.partition("/src/test/java/")[0] for file in sources} if with_examples or not is_example(module))
    for project in [".", *filter(is_example, modules)]:
        output(root, "./mvnw", "--quiet", "--file", f"{project}/pom.xml", "test-compile", "dependency:build-classpath",
               "-Dmdep.outputFile=target/test-classpath")
    class_path = os.pathsep.join([f"{FIXTURES}/target/classes", (root / FIXTURES / "target/test-classpath").read_text()])
    java = output(root, "sh", "-c", '. .mvn/find-jdk && find_jdk && printf %s "$jdk/bin/java"')
    output(root, java, "-XX:TieredStopAtLevel=1", "-cp", class_path, "io.myriad.testing.TestDiscovery", *modules)
    return parse(root, "".join(f"{module}\t{row}\n" for module in modules for row in (root / module / "target/tests.tsv").read_text().splitlines()))


def parse(root: Path, table: str) -> list[Test]:
    """Reads rows of module, class, method and tags, without the static nested classes that a test passes to JUnit itself."""
    def is_fixture(test: Test) -> bool:
        outer, nested, name = test.top_level_class.partition("$")
        source = (root / test.module / "src/test/java" / f"{outer.replace('.', '/')}.java").read_text() if nested else ""
        return f"{name}.class" in source or f"new {name}(" in source

    rows = [line.split("\t") for line in table.splitlines()]
    tests = [test for module, name, method, tags in rows if not is_fixture(test := Test(module, name, method, frozenset(tags.split())))]
    for (name, method), count in collections.Counter((test.top_level_class, test.method) for test in tests).items():
        if count > 1:
            raise ReleaseError(f"{name} has several tests named {method}, which its report cannot tell apart; rename one")
    return tests

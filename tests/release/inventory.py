"""Lists the JUnit tests in the Java sources, and evaluates which of them a Maven command runs."""
import ast
import fnmatch
import functools
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import java
import poms
from record import ReleaseError, git

SUREFIRE_CLASSES = ("Test*", "*Test", "*Tests", "*TestCase")
FAILSAFE_CLASSES = ("IT*", "*IT", "*ITCase")
LIBRARY = "test-kit/library"
NO_TAG = "none"
SELECTING_PARAMETERS = ("includes", "excludes", "includesFile", "excludesFile", "groups", "excludedGroups", "test", "skip", "skipTests")


@dataclass(frozen=True)
class Test:
    """
    module: empty if the class is one that Maven never passes to JUnit, such as an abstract one that no class extends
    top_level_class: its qualified name. The tests of a @Nested class count as those of the class around it
    """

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
        return [f"-DexcludedGroups={NO_TAG}", f"-Dgroups={self.groups}", "-Dsurefire.failIfNoSpecifiedTests=false",
                f"-Dtest={','.join([*self.classes, *(f'!{name}' for name in without)])}"]

    def of(self, tests: list[Test], modules: list[str]) -> list[Test]:
        def named(test: Test) -> bool:
            found = [pattern for pattern in self.classes if fnmatch.fnmatchcase(test.simple_class, pattern.removeprefix("!"))]
            return bool(found) and not any(pattern.startswith("!") for pattern in found)

        return [test for test in tests if test.module in modules and matches(self.groups, test.tags) and NO_TAG not in test.tags and named(test)]

    def tests(self, root: Path) -> list[Test]:
        return self.of(read(root), poms.modules(root))


def ci_steps(root: Path) -> dict[str, list[Test]]:
    """Returns the tests that CI runs, by the argument of ran.py that checks them."""
    tests, modules, untagged = read(root), poms.modules(root), f"!({poms.setting(root, 'excludedGroups')})"
    examples = [f"examples/{pom.parent.name}" for pom in root.glob("examples/*/pom.xml")]
    for module in ["", *modules, *examples]:
        for plugin in poms.read(root, module).iterfind(".//{*}plugin"):
            if plugin.findtext("{*}artifactId") in ("maven-surefire-plugin", "maven-failsafe-plugin"):
                for parameter in SELECTING_PARAMETERS:
                    if plugin.find(f".//{{*}}configuration/{{*}}{parameter}") is not None:
                        raise ReleaseError(f"{Path(module, 'pom.xml')} selects tests with <{parameter}>, which the inventory cannot evaluate")
    return {"verify": Selection(untagged).of(tests, modules),
            "tagged": [*Selection("ci").of(tests, modules), *Selection(untagged, FAILSAFE_CLASSES).of(tests, [LIBRARY])],
            "examples": Selection(f"!{NO_TAG}").of(tests, examples)}


@dataclass(frozen=True)
class Type:
    """A class or an interface. Its name is qualified, with dots also before nested names."""

    name: str
    file: str
    source: java.Source
    declaration: java.Declaration


class Hierarchy:
    """The types of the test sources, and of other sources that use JUnit."""

    def __init__(self) -> None:
        self.types: dict[str, Type] = {}

    def add(self, file: str, source: java.Source, scope: str, declarations: list[java.Declaration]) -> None:
        for declaration in declarations:
            if declaration.is_type:
                name = f"{scope}.{declaration.name}".lstrip(".")
                if name in self.types:
                    raise java.NotUnderstood(f"{self.types[name].file} also declares {name}")
                self.types[name] = Type(name, file, source, declaration)
                self.add(file, source, name, declaration.members)

    def resolve(self, name: str, user: Type) -> Type | None:
        scopes = [user.name.rsplit(".", depth)[0] for depth in range(1, user.name.count(".") - user.source.package.count("."))]
        imported = [one.rpartition(".")[0] for one in user.source.imports if one.rpartition(".")[2] == name.partition(".")[0]]
        on_demand = [one.removesuffix(".*") for one in user.source.imports if one.endswith(".*")]
        for scope in [*scopes[:-1], *(imported or [user.source.package, *on_demand]), ""]:
            if found := self.types.get(f"{scope}.{name}".lstrip(".")):
                return found
        return None

    def lineage(self, one: Type) -> list[Type]:
        """Returns a type after its known supertypes."""
        parents = [self.resolve(name, one) for _, name in one.declaration.supertypes()]
        return [*(ancestor for parent in parents if parent and parent is not one for ancestor in self.lineage(parent)), one]

    def methods(self, one: Type, enclosing_tags: frozenset[str] = frozenset()) -> Iterator[tuple[str, frozenset[str]]]:
        """Yields the names and tags of the tests that JUnit finds in a class."""
        lineage = self.lineage(one)
        tags = enclosing_tags.union(*(ancestor.declaration.tags("Tag") for ancestor in lineage))
        tests: dict[str, frozenset[str]] = {}
        for ancestor in lineage:
            inherited = set(tests)
            for member in ancestor.declaration.members:
                if member.is_type:
                    if "Nested" in member.annotations and not {"static", "private", "abstract"} & {*member.words}:
                        yield from self.methods(self.types[f"{ancestor.name}.{member.name}"], tags)
                elif not member.is_test:
                    if member.name in inherited:
                        raise java.NotUnderstood(f"{member.name} has the name of an inherited test, and may disable it")
                elif member.name in tests and member.name not in inherited:
                    raise java.NotUnderstood(f"reports cannot tell the tests named {member.name} apart")
                elif "ArchTest" in member.annotations:
                    # ArchUnit's engine has tags of its own.
                    tests[member.name] = one.declaration.tags("ArchTag") | member.tags("ArchTag")
                elif {"static", "private"} & {*member.words}:
                    raise java.NotUnderstood(f"JUnit ignores {member.name}, which is static or private")
                else:
                    tests[member.name] = tags | member.tags("Tag")
        yield from tests.items()

    def tests(self, one: Type, extended: set[str]) -> list[Test]:
        words, methods = one.declaration.words, list(self.methods(one))
        top_level = any(one.declaration is declaration for declaration in one.source.types)
        abstract = "abstract" in words or "interface" in words
        if len({name for name, _ in methods}) < len(methods):
            raise java.NotUnderstood("a @Nested class repeats the name of a test")
        if top_level and not abstract:
            if any(fnmatch.fnmatchcase(one.declaration.name, pattern) for pattern in SUREFIRE_CLASSES + FAILSAFE_CLASSES):
                for ancestor in self.lineage(one):
                    for keyword, name in ancestor.declaration.supertypes():
                        if keyword == "extends" and "class" in ancestor.declaration.words and not self.resolve(name, ancestor):
                            raise java.NotUnderstood(f"the tests and tags of the superclass {name} are unknown")
            module, tests_directory, _ = one.file.partition("/src/test/java/")
            return [Test(module if tests_directory else "", one.name, name, tags) for name, tags in methods]
        nested = "Nested" in one.declaration.annotations and not {"static", "private", "abstract"} & {*words} and not top_level
        # A test that names a static class in its own file passes it to JUnit's launcher.
        launched = "static" in words and one.declaration.name in one.source.class_literals
        # Such as a FuzzTarget with which FuzzTarget itself is tested.
        helper = "static" in words and one.declaration.name in one.source.instantiated and not any(m.is_test for m in one.declaration.members)
        return [] if nested or launched or helper or one.name in extended else [Test("", one.name, name, tags) for name, tags in methods]


def read(root: Path) -> list[Test]:
    """Returns the tests of the working tree. Refuses a source in which it could miss a test or a tag."""
    hierarchy, tests, file = Hierarchy(), [], ""
    try:
        for file in git(root, "ls-files", "--cached", "--others", "--exclude-standard", "--deduplicate", "*.java").splitlines():
            text = (root / file).read_text(encoding="utf-8") if (root / file).exists() else ""
            if "/src/test/java/" in file or "org.junit" in text or "archunit.junit" in text:
                source = java.parse(text)
                hierarchy.add(file, source, source.package, source.types)
        extended = {ancestor.name for one in hierarchy.types.values() for ancestor in hierarchy.lineage(one)[:-1]}
        for one in hierarchy.types.values():
            file = one.file
            tests += hierarchy.tests(one, extended)
    except java.NotUnderstood as problem:
        raise ReleaseError(f"cannot list the tests of {file}: {problem}") from problem
    return tests

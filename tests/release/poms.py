"""Reads the modules of the build, their dependencies and the excluded tags from the POMs."""
import posixpath
import re
from collections.abc import Iterable
from pathlib import Path
from xml.etree import ElementTree

from record import ReleaseError

GROUPS = ("io.myriad", "${project.groupId}")


def read(root: Path, module: str = "") -> ElementTree.Element:
    try:
        return ElementTree.parse(root / module / "pom.xml").getroot()
    except (OSError, ElementTree.ParseError) as problem:
        raise ReleaseError(f"cannot read {Path(module, 'pom.xml')}: {problem}") from problem


def modules(root: Path) -> list[str]:
    return [module.text or "" for module in read(root).iterfind("{*}modules/{*}module")]


def setting(root: Path, name: str) -> str:
    """Returns a property of the root POM without any profile, with the properties that it refers to."""
    value = read(root).findtext(f"{{*}}properties/{{*}}{name}")
    if value is None:
        raise ReleaseError(f"pom.xml has no property {name}")
    return re.sub(r"\$\{(.*?)}", lambda reference: setting(root, reference[1]), value)


def closure(root: Path, programs: Iterable[str], tested: Iterable[str]) -> set[str]:
    """Returns the directories that some modules need at run time, and that the tests of others need. Every profile counts."""
    poms = {module: read(root, module) for module in modules(root)}
    directories = {pom.findtext("{*}artifactId"): module for module, pom in poms.items()}
    inherited = read(root).findall("{*}dependencies/{*}dependency")
    paths: set[str] = set()
    seen: set[tuple[str, bool]] = set()

    def visit(module: str, with_tests: bool) -> None:
        if (module, with_tests) in seen:
            return
        if module not in poms:
            raise ReleaseError(f"{module} is not a module of pom.xml")
        seen.add((module, with_tests))
        paths.update([module, f"{module}/src/test"] if with_tests else [module])
        for kind in ("resource", "testResource") if with_tests else ("resource",):
            paths.update(posixpath.normpath(f"{module}/{(directory.text or '').removeprefix('${project.basedir}/')}")
                         for directory in poms[module].iterfind(f".//{{*}}{kind}/{{*}}directory"))
        for dependency in [*inherited, *poms[module].iterfind(".//{*}dependency")]:
            if dependency.findtext("{*}groupId") in GROUPS and (with_tests or dependency.findtext("{*}scope") != "test"):
                artifact = dependency.findtext("{*}artifactId", "")
                visit(directories.get(artifact, artifact), dependency.findtext("{*}type") == "test-jar")

    for module in programs:
        visit(module, False)
    for module in tested:
        visit(module, True)
    return paths

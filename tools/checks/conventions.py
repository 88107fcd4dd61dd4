"""Rules for the main Java sources that no compiler checks. Paths are relative to the root of the checkout."""

import re
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

MAIN = "/src/main/java/"
PACKAGE_FILES_MAX = 40
# The module that has JsonNodes.
FACTORY_MODULE = "api-machinery"
OTHER_FACTORY = re.compile(r"\bJsonNodeFactory\s*\.\s*instance\b|(\.|::)\s*create(Object|Array)Node\b")
POM = {"": "http://maven.apache.org/POM/4.0.0"}


def main_sources(files: set[str]) -> list[str]:
    return sorted(file for file in files if MAIN in file and file.endswith(".java"))


def large_packages(files: set[str]) -> list[str]:
    """Returns a finding for each package with too many files, its package-info.java included."""
    sizes = Counter(file.rpartition("/")[0] for file in main_sources(files))
    return [
        f"{package}: {size} files; divide a package with more than {PACKAGE_FILES_MAX} by subject"
        for package, size in sizes.items()
        if size > PACKAGE_FILES_MAX
    ]


def modules_with_factory(root: Path) -> set[str]:
    """Returns the directories of the modules whose main sources can use JsonNodes."""
    directories: dict[str, str] = {}
    dependencies: dict[str, set[str]] = {}
    for module in ElementTree.parse(root / "pom.xml").iterfind("modules/module", POM):
        directory = module.text or ""
        pom = ElementTree.parse(root / directory / "pom.xml")
        name = pom.findtext("artifactId", "", POM)
        directories[name] = directory
        dependencies[name] = {
            dependency.findtext("artifactId", "", POM)
            for dependency in pom.iterfind("dependencies/dependency", POM)
            if dependency.findtext("scope", "compile", POM) in ("compile", "provided")
        }
    found = {FACTORY_MODULE}
    while added := {name for name, needed in dependencies.items() if needed & found} - found:
        found |= added
    return {directories[name] for name in found}


def other_factories(root: Path, files: set[str]) -> list[str]:
    """Returns a finding for each use of Jackson's own node factory, whose objects take four times the memory."""
    modules = modules_with_factory(root)
    findings = []
    for file in main_sources(files):
        if file.partition(MAIN)[0] in modules:
            text = (root / file).read_text(encoding="utf-8")
            for use in OTHER_FACTORY.finditer(text):
                line = text.count("\n", 0, use.start()) + 1
                findings.append(f"{file}:{line}: create JSON nodes with JsonNodes.FACTORY")
    return findings

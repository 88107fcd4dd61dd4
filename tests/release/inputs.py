"""The files on which the result of a part depends."""
import hashlib
import re
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

import poms
from inventory import Selection
from record import git

# What builds the product, and what decides the commands and the outcome of each part.
COMMON = ("pom.xml", "mvnw", ".mvn", "tools/maven-extension", "tests/upstream/build.sh",
          "tests/release/parts.py", "tests/release/outputs.py", "tests/release/workspace.py")
NOT_IMPLIED = re.compile(r"/src/test/|\.md$")


@dataclass(frozen=True)
class Inputs:
    """
    modules: these count with all that they depend on at run time
    paths: files and directories. The src/test and the Markdown files below a directory count only if they are named too
    tests: the modules with these tests count with their src/test, and with all that their tests depend on
    """

    modules: tuple[str, ...] = ()
    paths: tuple[str, ...] = ()
    tests: Selection | None = None

    def plus(self, *paths: str) -> "Inputs":
        return Inputs(self.modules, self.paths + paths, self.tests)

    def among(self, root: Path, files: Iterable[str]) -> list[str]:
        tested = {test.module for test in self.tests.tests(root)} if self.tests else set()
        paths = tuple(f"{path}/" for path in {*COMMON, *self.paths, *poms.closure(root, self.modules, tested)})

        def counts(file: str) -> bool:
            return any(f"{file}/".startswith(path) and not NOT_IMPLIED.search(file[len(path) - 1:]) for path in paths)

        return [file for file in files if f"{file}/".startswith(paths) and counts(file)]

    def digest(self, root: Path) -> str:
        """Identifies these files in the last commit. Unlike the commit's ID, it is the same after the record is committed."""
        entries = {entry.partition("\t")[2]: entry for entry in git(root, "ls-tree", "-r", "HEAD").splitlines()}
        return hashlib.sha256("\n".join(entries[file] for file in self.among(root, entries)).encode()).hexdigest()[:16]

    def uncommitted(self, root: Path) -> list[str]:
        changed = git(root, "diff", "--name-only", "--no-renames", "HEAD") + git(root, "ls-files", "--others", "--exclude-standard")
        return self.among(root, changed.splitlines())

"""A scratch repository for the tests in this directory."""
import contextlib
import io
import tempfile
import threading
import unittest
from pathlib import Path

import record
import runner
from parts import Part

ROOT = Path(__file__).resolve().parents[2]
POM = """<project>
  <properties><revision>1.2.3</revision><exclude.long>long</exclude.long><excludedGroups>${exclude.long} | faults</excludedGroups></properties>
</project>"""


def report(**verdicts: str) -> str:
    """Returns a report of Surefire, given the contents of each method's case."""
    return "<testsuite>" + "".join(f'<testcase name="{name}">{verdict}</testcase>' for name, verdict in verdicts.items()) + "</testsuite>"


class RepositoryTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.printed = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        record.git(self.root, "init", "--quiet")
        self.commit({".gitignore": "target/\n__pycache__/\n", "pom.xml": POM, "store/pom.xml": "<project/>",
                     "store/src/main/Store.java": "1", record.EXCEPTIONS: ""})

    def write(self, files: dict[str, str]) -> None:
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)

    def script(self, name: str, text: str) -> None:
        self.write({name: text})
        (self.root / name).chmod(0o755)

    def commit(self, files: dict[str, str]) -> None:
        self.write(files)
        record.git(self.root, "add", "--all")
        record.git(self.root, "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgSign=false",
                   "commit", "--quiet", "--allow-empty", "--message=change")

    def run_parts(self, parts: dict[str, Part], jobs: int = runner.SIDE_BY_SIDE_MAX) -> bool:
        return runner.Runner(self.root, lambda: None, threading.Event()).run(parts, jobs)

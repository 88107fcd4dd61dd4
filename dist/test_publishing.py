"""Tests the scripts of the release workflow, with stand-ins for gh and for a package's command."""

import hashlib
import os
import subprocess
import tarfile
import tempfile
import unittest
from pathlib import Path

DIST = Path(__file__).resolve().parent
# Logs its arguments, and fails if they begin with $FAILING.
STAND_IN = """#!/bin/sh
echo "$*" >> calls
case $1 in create | start) echo running > state ;; stop | delete) echo stopped > state ;; status) echo "Cluster myriad: $(cat state)" ;; esac
[ "$1 $2" != "$FAILING" ]
"""
# Lists a process while the cluster runs, and always if $FAILING is "ps".
PS = '#!/bin/sh\n[ "$(cat state)$FAILING" = stopped ] || echo "7 java $MYRIAD_HOME/clusters/myriad"\n'
PACKAGE = "myriad-1.0.0-linux-amd64.tar.gz"
CHECKSUMS = "myriad-1.0.0-linux-amd64.sha256"


class PublishingTest(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))
        program = self.work / "gh"
        program.write_text(STAND_IN)
        program.chmod(0o755)
        (self.work / "ps").write_text(PS)
        (self.work / "ps").chmod(0o755)
        with tarfile.open(self.work / PACKAGE, "w:gz") as archive:
            archive.add(program, "myriad-1.0.0/bin/myriad")
        (self.work / CHECKSUMS).write_text(f"{hashlib.sha256((self.work / PACKAGE).read_bytes()).hexdigest()}  {PACKAGE}\n")

    def calls(self, script: str, *arguments: str, failing: str = "", error: str = "") -> list[str]:
        """Runs a script, which must succeed or else print this error, and returns the calls of the stand-in."""
        (self.work / "calls").write_text("")
        variables = {"PATH": f"{self.work}:{os.environ['PATH']}", "FAILING": failing}
        done = subprocess.run([DIST / script, *arguments], cwd=self.work, env=variables, capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(done.returncode, 1 if error else 0, done.stderr)
        self.assertIn(error, done.stderr)
        return (self.work / "calls").read_text().splitlines()

    def test_the_tag_must_name_the_version(self) -> None:
        self.calls("publish", "--tag", "v0.0.0", "--files", "files", error="the tag is v0.0.0")

    def test_a_missing_release_is_created(self) -> None:
        calls = self.calls("github-release", "v1.0.0", ".", failing="release view")
        self.assertRegex(calls[-1], f"^release create v1.0.0 --verify-tag --prerelease=false .*{PACKAGE}$")

    def test_an_existing_release_gets_only_the_verified_files(self) -> None:
        self.assertEqual(self.calls("github-release", "v1.0.0", ".")[-1], f"release upload v1.0.0 ./{CHECKSUMS} ./{PACKAGE}")

    def test_damaged_files_and_other_versions_are_not_uploaded(self) -> None:
        self.assertEqual(self.calls("github-release", "v2.0.0", ".", error="no checksums"), [])
        (self.work / PACKAGE).write_text("damaged")
        self.assertEqual(self.calls("github-release", "v1.0.0", ".", error="damaged"), [])

    def test_the_smoke_test_always_deletes_its_cluster(self) -> None:
        self.assertIn("delete cluster", self.calls("smoke-test", "."))
        for step in ("create cluster", "bench rollout", "ps"):
            self.assertEqual(self.calls("smoke-test", ".", failing=step, error=f"{PACKAGE}/bin/myriad failed")[-1], "delete clusters --all")

    def test_the_smoke_test_needs_a_package(self) -> None:
        self.calls("smoke-test", "absent", error="has no package")


if __name__ == "__main__":
    unittest.main()

"""Runs the commands of one part."""
import contextlib
import os
import shlex
import signal
import subprocess
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from record import ReleaseError

COMMAND_SECONDS_MAX = 4 * 3600
CLEANUP_SECONDS_MAX = 300
POLL_SECONDS = 0.1
# A new cluster chooses ports that are free, and listens on them seconds later. Clusters in other homes could choose the same meanwhile.
CLUSTER_CREATION = threading.Lock()


def say(text: str) -> None:
    """Prints with one write, so that the lines of concurrent parts do not mix."""
    print(text + "\n", end="", flush=True)


@dataclass(frozen=True)
class Finished:
    exit_code: int
    output: str


class Workspace:
    """A directory for the logs and intermediate results of a part. It survives an interruption."""

    def __init__(self, root: Path, directory: Path, interrupted: threading.Event) -> None:
        self.root = root
        self.directory = directory
        self.interrupted = interrupted
        directory.mkdir(parents=True, exist_ok=True)

    def raise_if_interrupted(self) -> None:
        if self.interrupted.is_set():
            raise KeyboardInterrupt

    def uninterrupted(self) -> "Workspace":
        """Returns this workspace for the commands that clean up, also after Ctrl-C."""
        return Workspace(self.root, self.directory, threading.Event())

    def run(self, *command: str | Path, **variables: str | Path) -> Finished:
        """Runs a command in the checkout. Its standard output is returned; both outputs are kept in log files."""
        self.raise_if_interrupted()
        words = list(map(str, command))
        number = len(list(self.directory.glob("*.out"))) + 1
        output = self.directory / f"{number}.out"
        say(f"  {self.directory.name}: {shlex.join(words)} > {output.relative_to(self.root)}")
        with output.open("w") as out, output.with_suffix(".err").open("w") as err:
            process = subprocess.Popen(words, cwd=self.root, stdin=subprocess.DEVNULL, stdout=out, stderr=err, start_new_session=True,
                                       env=os.environ | {name: str(value) for name, value in variables.items()})
        deadline = time.monotonic() + COMMAND_SECONDS_MAX
        while process.returncode is None:
            try:
                process.wait(POLL_SECONDS)
            except subprocess.TimeoutExpired:
                if self.interrupted.is_set():
                    interrupt(process)
                    raise KeyboardInterrupt from None
                if time.monotonic() > deadline:
                    interrupt(process)
        return Finished(process.returncode, output.read_text(errors="replace"))

    def prepare(self, *command: str | Path, **variables: str | Path) -> None:
        """Runs a command without which the part cannot start."""
        if exit_code := self.run(*command, **variables).exit_code:
            raise ReleaseError(f"{command[0]} exited with {exit_code}; see the logs in {self.directory}")

    def text(self, name: str) -> str:
        """Returns a file that a command has written, or nothing if it ended before that."""
        file = self.directory / name
        return file.read_text() if file.exists() else ""

    def logs(self) -> str:
        """Returns the standard output of all commands, also of those before an interruption."""
        return "\n".join(log.read_text(errors="replace") for log in self.directory.glob("*.out"))

    @contextlib.contextmanager
    def cluster(self, *flags: str) -> Iterator[dict[str, Path]]:
        """Creates a local cluster, and yields the variables that select it."""
        variables = {"MYRIAD_HOME": self.directory / "home", "KUBECONFIG": self.directory / "kubeconfig"}
        # A run that was killed has left its cluster.
        self.prepare("./myriad", "delete", "clusters", "--all", **variables)
        try:
            with CLUSTER_CREATION:
                self.prepare("./myriad", "create", "cluster", *flags, **variables)
            yield variables
        finally:
            self.uninterrupted().prepare("./myriad", "delete", "clusters", "--all", **variables)

    @contextlib.contextmanager
    def control_plane(self, name: str, **variables: str | Path) -> Iterator[Path]:
        """Runs tests/upstream/framework/start.sh, and yields its directory."""
        directory = self.directory / f"{name}-{os.getpid()}"
        try:
            self.prepare("tests/upstream/framework/start.sh", directory, **variables)
            yield directory
        finally:
            for file in directory.glob("*.pid"):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(int(file.read_text()), signal.SIGKILL)


def interrupt(process: subprocess.Popen[bytes]) -> None:
    """Ends a command as Ctrl-C would, so that it removes its clusters."""
    os.killpg(process.pid, signal.SIGINT)
    try:
        process.wait(CLEANUP_SECONDS_MAX)
    except subprocess.TimeoutExpired:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()

"""Runs one of Myriad's checks, and reads its report."""
import json
import os
import shlex
import shutil
import signal
import subprocess
import time
from pathlib import Path

from .programs import ROOT, RunFailed, interrupted

VERDICTS = {0: "safe", 2: "problems", 3: "inconclusive"}
CLEANUP_SECONDS_MAX = 30


def command_under_test() -> list[str]:
    program, *arguments = shlex.split(os.environ.get("MYRIAD", "")) or [str(ROOT / "myriad")]
    return [os.path.abspath(shutil.which(program) or program), *arguments]


def wait(process: subprocess.Popen, seconds: int) -> int:
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline and not interrupted.is_set():
        try:
            return process.wait(1)
        except subprocess.TimeoutExpired:
            continue
    process.terminate()  # unlike SIGKILL, this lets it delete its cluster
    try:
        process.wait(CLEANUP_SECONDS_MAX)
    except subprocess.TimeoutExpired:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
    raise RunFailed("interrupted" if interrupted.is_set() else f"no verdict after {seconds} seconds")


def report_of(command: list[str], home: str, directory: Path, seconds: int, **variables: str) -> dict:
    """Runs a command that prints JSON, with its cluster in `home`. Its command line and both outputs are kept in `directory`."""
    (directory / "command.txt").write_text(shlex.join(map(str, command)) + "\n")
    report, errors = directory / "report.json", directory / "stderr.txt"
    environment = os.environ | {"MYRIAD_HOME": home, "KUBECONFIG": f"{home}/kubeconfig"} | variables
    with report.open("w") as out, errors.open("w") as err:
        exit_code = wait(subprocess.Popen(command, cwd=home, env=environment, stdin=subprocess.DEVNULL, stdout=out, stderr=err,
                                          start_new_session=True), seconds)
    if exit_code not in VERDICTS:
        raise RunFailed(f"exit code {exit_code}: {errors.read_text().strip()[-1000:]}")
    content = json.loads(report.read_text())
    if content.get("verdict") != VERDICTS[exit_code]:
        raise RunFailed(f"exit code {exit_code}, but the verdict is {content.get('verdict')}")
    return content

"""Where the checkout and the real programs are, and how a run fails or is interrupted."""
import os
import subprocess
import threading
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
MYRIAD = os.environ.get("MYRIAD", str(ROOT / "myriad"))
PEERS = Path(os.environ.get("MYRIAD_PEERS", Path.home() / ".cache/myriad-peers")) / "bin"
START = Path(__file__).resolve().with_name("start.sh")

interrupted = threading.Event()


class RunFailed(Exception):
    """The run says nothing about the change."""


def command(*words: str | Path, stdin: str = "") -> str:
    return subprocess.run(words, input=stdin, stdout=subprocess.PIPE, text=True, check=True).stdout


def kubectl(*words: str, stdin: str = "") -> str:
    return command(PEERS / "kubectl", *words, stdin=stdin)

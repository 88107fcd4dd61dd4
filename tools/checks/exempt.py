#!/usr/bin/env python3
"""Maintains exempt.txt, the files to which Error Prone's warnings and the script linters do not apply.

  tools/checks/exempt.py    rewrites the list: follows renames since the baseline commit and drops deleted files

An entry is a path. If that path no longer exists, the entry matches by file name, so a move needs no update.
The profile lint in pom.xml applies the same rule.
"""

import argparse
import re
import subprocess
from collections import Counter
from pathlib import Path, PurePosixPath

BASELINE = "1bc07d55c1801bab14a6a61eeb6a7808d0710388"
ROOT = Path(__file__).resolve().parents[2]
LIST = ROOT / "tools/checks/exempt.txt"
HEADER = "# Files that predate the checks for new files (CONTRIBUTING.md). Written by exempt.py.\n"
LANGUAGES = {".java": "java", ".py": "python", ".sh": "shell", ".bash": "shell"}


def git(root: Path, *arguments: str) -> str:
    command = ["git", "-c", "core.quotePath=false", *arguments]
    return subprocess.check_output(command, cwd=root, text=True)


def language(file: Path) -> str | None:
    """Returns java, python or shell, by the file's extension or shebang."""
    if file.suffix in LANGUAGES:
        return LANGUAGES[file.suffix]
    with file.open("rb") as content:
        first_line = content.readline(200)
    if re.match(rb"#!.*\bpython", first_line):
        return "python"
    if re.match(rb"#!.*\b(ba|da)?sh\b|# shellcheck shell=", first_line):
        return "shell"
    return None


def sources(root: Path) -> set[str]:
    """Returns the Java files and scripts of the working tree, including untracked ones."""
    paths = git(root, "ls-files", "--cached", "--others", "--exclude-standard").splitlines()
    return {path for path in paths if (root / path).is_file() and language(root / path)}


def entries() -> set[str]:
    return {line for line in LIST.read_text().splitlines() if line and not line.startswith("#")}


def file_name(path: str) -> str:
    return PurePosixPath(path).name


def not_exempt(files: set[str], listed: set[str]) -> set[str]:
    moved = {file_name(entry) for entry in listed - files}
    return {file for file in files - listed if file_name(file) not in moved}


def stale(files: set[str], listed: set[str]) -> set[str]:
    """Returns the entries that match no file, or that would exempt more files than have moved."""
    missing = Counter(file_name(entry) for entry in listed - files)
    unlisted = Counter(file_name(file) for file in files - listed)
    return {entry for entry in listed - files if missing[file_name(entry)] != unlisted[file_name(entry)]}


def follow_renames(root: Path, baseline: str) -> set[str]:
    """Returns the current paths of the baseline's files, taking staged changes into account."""
    paths = set(git(root, "ls-tree", "-r", "--name-only", baseline).splitlines())
    options = ["--name-status", "--find-renames", "-l0", "--diff-filter=DR"]
    # Commit by commit, because a file that was moved and later rewritten no longer resembles the original.
    history = ["--reverse", "--first-parent", "--format=", f"{baseline}..HEAD"]
    changes = git(root, "log", *options, *history) + git(root, "diff", *options, "HEAD")
    for change in filter(None, changes.splitlines()):
        _status, old, *renamed = change.split("\t")
        if old in paths:
            paths.remove(old)
            paths.update(renamed)
    return paths


def main() -> None:
    argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter).parse_args()
    try:
        exempt = sorted(follow_renames(ROOT, BASELINE) & sources(ROOT))
    except subprocess.CalledProcessError:
        raise SystemExit(f"exempt.py: needs the history since {BASELINE}; run 'git fetch --unshallow'") from None
    LIST.write_text(HEADER + "".join(f"{path}\n" for path in exempt))
    print(f"{LIST.relative_to(ROOT)}: {len(exempt)} files")


if __name__ == "__main__":
    main()

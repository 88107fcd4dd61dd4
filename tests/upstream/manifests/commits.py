"""Selects commits of whole repositories, and checks them out."""
import dataclasses
import shutil
import tomllib
from pathlib import Path

from revisions import TABLES, Case, Repositories, output

COMMITS = 10


def projects() -> list[Case]:
    """Returns a case for the newest commit of each repository."""
    return [Case(name, name, fields["head"], repository=fields["repository"], path=fields["path"])
            for name, fields in tomllib.loads((TABLES / "repositories.toml").read_text()).items()]


def latest(project: Case, repositories: Repositories) -> list[Case]:
    """Returns the latest commits that change manifests, each named after its project and its hash."""
    prefix = "" if project.path == "." else project.path + "/"
    patterns = [*(f":(glob){prefix}**/*.{extension}" for extension in ("yaml", "yml", "tpl")), ":(glob,exclude)**/.*", ":(glob,exclude)**/.*/**"]
    log = output("git", "-C", repositories.directory / project.repository, "log", "--first-parent", f"--max-count={COMMITS}", "--format=%H",
                 project.new, "--", *patterns)
    return [dataclasses.replace(project, name=f"{project.name}-{commit[:8]}", new=commit, old=commit + "~1") for commit in log.decode().split()]


def check_out(case: Case, repositories: Repositories, directory: Path) -> None:
    """Replaces `directory` by a clone as a user has it."""
    shutil.rmtree(directory, ignore_errors=True)
    output("git", "clone", "--quiet", "--shared", "--no-checkout", repositories.directory / case.repository, directory)
    output("git", "-C", directory, "remote", "set-url", "origin", f"https://github.com/{case.repository}")
    output("git", "-C", directory, "checkout", "--quiet", "--detach", case.new)


def changed_files(case: Case, checkout: Path) -> set[str]:
    """Returns the files that Git finds changed."""
    names = output("git", "-C", checkout, "diff", "--name-only", "--no-renames", "-z", case.old, case.new).decode().split("\0")
    return {str(checkout / name) for name in names if name}

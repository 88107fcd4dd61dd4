"""Reads the reports of Surefire and Failsafe, and compares them with the tests that had to run."""
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

from inventory import Test

NO_REPORT = "no report; if the setup of its class was aborted, the log has the reason after [SKIPPED]"


@dataclass(frozen=True)
class Case:
    """
    One invocation of a test.

    method: empty if the setup or teardown of the class ended it
    problem: empty if it passed
    """

    top_level_class: str
    method: str
    problem: str

    @property
    def name(self) -> str:
        return f"{self.top_level_class.rpartition('.')[2]}.{self.method}".rstrip(".")

    @property
    def skipped(self) -> bool:
        return self.problem.startswith("skipped")


def files(root: Path, plugin: str = "surefire") -> list[Path]:
    return [report for depth in ("*", "*/*") for report in sorted(root.glob(f"{depth}/target/{plugin}-reports/TEST-*.xml"))]


def class_of(report: Path) -> str:
    """Takes it from the file's name, since the cases of ArchUnit have no package. Surefire's reportNameSuffix follows a hyphen."""
    return re.split(r"[$-]", report.stem.removeprefix("TEST-"))[0]


def cases(reports: Iterable[Path]) -> Iterator[Case]:
    for report in reports:
        try:
            suite = ElementTree.parse(report).getroot()
        except ElementTree.ParseError:
            # Maven was ended while it wrote this report, so its tests have none.
            continue
        for case in suite.iter("testcase"):
            problems = [f"{child.tag}: {(child.get('message') or child.text or '').strip()}".splitlines()[0]
                        for child in case if child.tag in ("failure", "error", "skipped")]
            method = re.split(r"[(\[{]", case.get("name", ""))[0]
            yield Case(class_of(report), "" if "." in method else method, "".join(problems[:1]))


def missing(tests: Iterable[Test], reported: Iterable[Case]) -> list[Case]:
    """Returns a failed case for each test that has none."""
    found = {(case.top_level_class, case.method) for case in reported}
    return [Case(test.top_level_class, test.method, NO_REPORT) for test in tests if (test.top_level_class, test.method) not in found]


def failures_in_log(log: str) -> set[str]:
    """Returns the names of the failed cases in Maven's output."""
    found = re.findall(r"(?m)^\[ERROR] (?:[a-z]\w*\.)*([A-Z]\w*)[\w$]*(\.\w+)?.* -- Time elapsed: .* <<< (?:FAILURE|ERROR)!$", log)
    return {name + method for name, method in found}

"""Reads the version and the excluded tags from the POMs."""
import re
from pathlib import Path
from xml.etree import ElementTree

from record import ReleaseError


def read(root: Path, module: str = "") -> ElementTree.Element:
    try:
        return ElementTree.parse(root / module / "pom.xml").getroot()
    except (OSError, ElementTree.ParseError) as problem:
        raise ReleaseError(f"cannot read {Path(module, 'pom.xml')}: {problem}") from problem


def setting(root: Path, name: str) -> str:
    """Returns a property of the root POM without any profile, with the properties that it refers to."""
    value = read(root).findtext(f"{{*}}properties/{{*}}{name}")
    if value is None:
        raise ReleaseError(f"pom.xml has no property {name}")
    return re.sub(r"\$\{(.*?)}", lambda reference: setting(root, reference[1]), value)

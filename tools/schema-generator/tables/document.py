"""JSON that people can compare line by line: open down to some depth, compact below."""
import json
from typing import Any

from .definitions import compact


def text(document: dict[str, Any], depths: dict[str, int]) -> str:
    """`depths` tells how deep the value of a key is opened; 1 for the others."""
    lines = [f" {json.dumps(key)}:{_tree(document[key], depths.get(key, 1), ' ')}" for key in sorted(document)]
    return "{\n" + ",\n".join(lines) + "\n}\n"


def _tree(value: Any, depth: int, indent: str) -> str:
    if depth == 0 or not isinstance(value, (dict, list)) or not value:
        return compact(value)
    if isinstance(value, list):
        lines, ends = [_tree(item, depth - 1, indent + " ") for item in value], "[]"
    else:
        lines, ends = [f"{json.dumps(key)}:{_tree(value[key], depth - 1, indent + ' ')}" for key in sorted(value)], "{}"
    return ends[0] + "\n" + ",\n".join(f"{indent} {line}" for line in lines) + "\n" + indent + ends[1]

"""Values for a field of a type: usual ones, and such as validation has to find."""
import random
from typing import Any, Iterator

from .schema import definitions

Facts = dict[str, Any]

LONG = "a" * 300
LONG_AND_MALFORMED = "A b!" * 75
TEXTS = ["a", "example.com/a", "", "A_b!", "-a", LONG, "a.b", "1", "10.0.0.1", "300.0.0.1", "10.1.0.0/16", "10.1.0.1/16", "/a", "a b", "fd00::1", "../a", "50%",
         LONG_AND_MALFORMED]
KEYS = ["a", "example.com/b", "A b", "", "a/b/c", LONG, LONG_AND_MALFORMED]
WHOLE = [0, 1, -1, 2, 80, 65535, 65536, 1 << 31, (1 << 31) - 1, 1 << 40]
BY_FORMAT: dict[str, list[Any]] = {
    "quantity": ["1", "0", "-1", "100m", "1u", "1.5Gi", "1e3", 2, "a", ""],
    "date-time": ["2001-01-01T00:00:00Z", "2001-01-01T00:00:00.000000Z", "yesterday", ""],
    "int-or-string": [0, 1, -1, "50%", "101%", "99999999999%", "http", "a b", 65536, ""],
    "go-duration": ["5s", "0s", "-1s", "1d", "a"],
    "byte": ["YQ==", "%", ""],
}
OF_ANOTHER_TYPE = {"string": [1, True, {"a": "b"}], "integer": ["1", 1.5, []], "number": ["1"], "boolean": ["true", 1], "array": [{}, "a"],
                   "object": ["a", [], 1], "map": ["a", []], "any": []}


def fields_of(facts: Facts) -> dict[str, Facts]:
    return definitions()[facts["ref"]].get("fields", {}) if "ref" in facts else {}


def each(facts: Facts) -> Iterator[Any]:
    """Every value for a field that has no fields of its own."""
    if "enum" in facts:
        yield from [*facts["enum"], "Other", ""]
    elif facts.get("format") in BY_FORMAT:
        yield from BY_FORMAT[facts["format"]]
    elif facts["type"] == "map":
        value = next(each(facts["values"]), {})
        yield from ({key: value} for key in KEYS)
    else:
        yield from {"string": TEXTS, "integer": WHOLE, "number": WHOLE, "boolean": [True, False], "any": [{}, {"a": "b"}, "a", 1]}.get(facts["type"], [])


def usual(facts: Facts, rng: random.Random, depth: int = 0) -> Any:
    """A value that may well be valid: with what is required, and little else."""
    if "enum" in facts:
        return rng.choice(facts["enum"])
    if facts.get("format") in BY_FORMAT:
        return rng.choice(BY_FORMAT[facts["format"]][:2])
    match facts["type"]:
        case "string":
            return "a"
        case "integer" | "number":
            return rng.choice([1, 2, 80])
        case "boolean":
            return True
        case "array":
            return [usual(facts["items"], rng, depth + 1)]
        case "map":
            return {"a": usual(facts["values"], rng, depth + 1)}
        case "object":
            fields = fields_of(facts)
            wanted = [name for name in fields if fields[name].get("required") or depth < 3 and rng.random() < 1.5 / len(fields)]
            return {name: usual(fields[name], rng, depth + 1) for name in wanted if depth < 8}
    return {"a": "b"}


def odd(facts: Facts, old: Any, rng: random.Random) -> Any:
    """Something else than `old`: empty, of another type, out of range, malformed, too long, twice the same."""
    if rng.random() < 0.1:
        return rng.choice([None, *OF_ANOTHER_TYPE[facts["type"]]])
    if "enum" in facts and rng.random() < 0.8:
        return rng.choice([*facts["enum"], "Other", ""])
    if facts.get("format") in BY_FORMAT:
        return rng.choice(BY_FORMAT[facts["format"]])
    match facts["type"]:
        case "string":
            return rng.choice(TEXTS + ([old + "x"] if isinstance(old, str) else []))
        case "integer" | "number":
            return rng.choice(WHOLE + ([old + 1, old - 1] if isinstance(old, int) else []))
        case "boolean":
            return not old
        case "array":
            items = old if isinstance(old, list) else []
            more = usual(facts["items"], rng)
            return rng.choice([[], [*items, more], [more, *items], items + items[:1], items[1:], [None]])
        case "map":
            entries = old if isinstance(old, dict) else {}
            key = rng.choice([*KEYS, *sorted(entries)])
            return rng.choice([{}, entries | {key: usual(facts["values"], rng)}, entries | {key: odd(facts["values"], entries.get(key), rng)}])
        case "object":
            return rng.choice([{}, usual(facts, rng), usual(facts, rng)])
    return rng.choice([{}, {"a": "b"}, "a", 1])

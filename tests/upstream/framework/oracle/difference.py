"""What differs between two servers' answers to one request."""
import collections
import json
import re
from typing import Any, Iterator, NamedTuple

from .connection import Answer
from .normal import Normaliser, canonical


class Difference(NamedTuple):
    """`what` is the part of the answer: code, reason, causes, warnings, object or managed fields."""
    what: str
    real: str
    ours: str


def differences(real: Answer, ours: Answer) -> list[Difference]:
    if real.code == 500 and ours.code in (400, 403, 422):
        return []  # a better answer than the real server's to bad input
    if real.code != ours.code:
        return [Difference("code", _refusal(real), _refusal(ours))]
    found = []
    one, other = (_normal(answer) for answer in (real, ours))
    if real.code >= 400:
        if _get(one, "reason") != _get(other, "reason"):
            found.append(Difference("reason", str(_get(one, "reason")), str(_get(other, "reason"))))
        if _causes(one) != _causes(other):
            left, right = _causes(one), _causes(other)
            found.append(Difference("causes", " ".join(sorted((left - right).elements())), " ".join(sorted((right - left).elements()))))
    else:
        managed = [_unsuffixed(_get(body, "metadata").pop("managedFields", None)) for body in (one, other)]
        for place, left, right in _unequal(one, other, ""):
            found.append(Difference("object", f"{place}={left}", right))
            break
        if managed[0] != managed[1]:
            found.append(Difference("managed fields", *(_shown(value) for value in _first(managed[0], managed[1]))))
    texts = [sorted(_unsuffixed(text.split(" ", 2)[2]) for text in answer.all("Warning")) for answer in (real, ours)]
    if texts[0] != texts[1]:
        left, right = (" ".join(text for text in texts[i] if text not in texts[1 - i]) for i in (0, 1))
        found.append(Difference("warnings", left, right))
    return found


def step_differences(real: dict[str, Any], ours: dict[str, Any]) -> list[Difference]:
    """The first difference between two answers in the normal form of recordings."""
    if real.get("code") == 500 and ours.get("code") in (400, 403, 422):
        return []
    if real.get("code") != ours.get("code"):
        return [Difference("code", str(real.get("code")), str(ours.get("code")))]
    return [Difference(place, left, right) for place, left, right in _unequal(real, ours, "")][:1]


def _unsuffixed(managed: Any) -> Any:
    """Managed fields whose keys have no names that a server made."""
    return json.loads(re.sub("kube-api-access-[a-z0-9]{5}", "kube-api-access-<suffix>", json.dumps(managed)))


def _refusal(answer: Answer) -> str:
    """The code, and what is said to be wrong."""
    causes = sorted(_causes(_normal(answer))) if answer.code >= 400 else []
    return " ".join([str(answer.code), *causes])


def _causes(status: Any) -> collections.Counter[str]:
    """How often each field is reported for each reason: one value may break several rules."""
    causes = (_get(status, "details") or {}).get("causes") or []
    return collections.Counter(f"{cause.get('field', '')}:{cause.get('reason', '')}" for cause in causes)


def _normal(answer: Answer) -> Any:
    return Normaliser(managed_fields=True).body(answer.header("Content-Type") or "", answer.body)


def _get(value: Any, key: str) -> Any:
    return value.get(key) if isinstance(value, dict) else None


def _unequal(real: Any, ours: Any, place: str) -> Iterator[tuple[str, str, str]]:
    """The places where two values differ."""
    if isinstance(real, dict) and isinstance(ours, dict):
        for key in sorted(real.keys() | ours.keys()):
            yield from _unequal(real.get(key), ours.get(key), f"{place}.{key}" if place else key)
    elif isinstance(real, list) and isinstance(ours, list) and len(real) == len(ours):
        for index, (left, right) in enumerate(zip(real, ours)):
            yield from _unequal(left, right, f"{place}[{index}]")
    elif canonical(real) != canonical(ours):
        yield place, _shown(real), _shown(ours)


def _first(real: Any, ours: Any) -> tuple[Any, Any]:
    for place, left, right in _unequal(real, ours, ""):
        return f"{place}={left}", right
    return "", ""


def _shown(value: Any) -> str:
    text = value if isinstance(value, str) else json.dumps(value, sort_keys=True)
    return text if len(text) <= 120 else text[:120] + "..."

"""Turns the versions of a pod into the lines of the kubelet recording. `PodStateLines` of hollow-node-service does the same in Java."""
import json
import re
from typing import Any

Json = dict[str, Any]

# A kubelet sends only the latest status of a pod, so it may or may not report a state that lasts less than this.
BRIEF_SECONDS = 4
DELETED = "deleted"
# The last container has ended, and the phase follows once the sandbox is stopped. How long that takes depends on the machine's load.
STOPPING_SANDBOX = re.compile(r"(Pending|Running)(?!.* Running ).* !Ready\(Pod(Failed|Completed)\)")
# What differs between two runs or two nodes in a message, and what stands for it.
VARYING = [(r"\bk\d{6}\b|(?<=_)k\d{6}", "default"), (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"), (r"\b[0-9a-f]{64}\b", "ID"),
           (r"\b10(\.\d+){3}", "IP"), (r"/[\w./-]*/kubelet/pods/", "/var/lib/kubelet/pods/"), ("/run/myriad-host/", "/run/"),
           (r"(/containers/\w+/)[0-9a-f]{8}", r"\1ID"), (r"kube-api-access-\w{5}", "kube-api-access"), (r"/\.\.\d{4}_[\d_.]+/[\w.]+", "/..data/token"),
           (r" \(current usage: .*\)", ""), (r"/fd/\d+", "/fd/13"), (r" kube-api-access]", "]")]
# The waiting reasons of a container whose last run has ended.
BETWEEN_RUNS = ("CrashLoopBackOff", "RunContainerError")


def quote(message: str) -> str:
    for pattern, replacement in VARYING:
        message = re.sub(pattern, replacement, message)
    return json.dumps(message)


def termination(terminated: Json) -> str:
    message = quote(terminated["message"]) if terminated.get("message") else ""
    return f"{terminated.get('reason', '')}({terminated['exitCode']}){message}"


def describe_container(status: Json) -> str:
    state, last = status["state"], status.get("lastState", {}).get("terminated")
    waiting = state.get("waiting", {}).get("reason")
    # A kubelet reports a container in back-off as terminated until it happens to sync the pod again.
    terminated = last if waiting in BETWEEN_RUNS else state.get("terminated")
    words = [status["name"], termination(terminated) if terminated else waiting or "Running"]
    words += [flag for flag in ("started", "ready") if status.get(flag)]
    if status["restartCount"]:
        words.append(f"restarts={status['restartCount']}")
    if last and not terminated:
        words.append(f"last={termination(last)}")
    return " ".join(words)


def describe_condition(condition: Json) -> str:
    reason = f"({condition['reason']})" if condition.get("reason") else ""
    return f"{'' if condition['status'] == 'True' else '!'}{condition['type']}{reason}"


def describe(pod: Json) -> str:
    if pod.get(DELETED):
        return DELETED
    status = pod["status"]
    head = [status["phase"], status.get("reason"), "deleting" if "deletionTimestamp" in pod["metadata"] else None]
    containers = [one for field in ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses") for one in status.get(field, [])]
    conditions = sorted(status.get("conditions", []), key=lambda condition: condition["type"])
    parts = [" ".join(filter(None, head)), *map(describe_container, containers), " ".join(map(describe_condition, conditions))]
    return " | ".join(filter(None, parts))


def states(versions: list[tuple[float, Json]]) -> list[str]:
    """One line for each state, with its second. Brief states, and those before the case's clock starts, have a tilde."""
    changes: list[tuple[float, str]] = []
    for at, pod in versions:
        if not changes or changes[-1][1] != describe(pod):
            changes.append((at, describe(pod)))
    lines = []
    for (at, state), (until, following) in zip(changes, [*changes[1:], (0.0, DELETED)], strict=True):
        brief = following != DELETED and (until - max(at, 0) < BRIEF_SECONDS or STOPPING_SANDBOX.match(state))
        lines.append(f"{'~' if brief else ' '}{round(at):3} {state}")
    return lines


def event_reasons(events: list[Json]) -> str:
    return " ".join(["events:", *sorted({event["reason"] for event in events})])


def messages(pod: Json, events: list[Json]) -> list[str]:
    """The messages of the kubelet's warnings, and of the containers that are still waiting for their first run."""
    found = [event for event in events if event["type"] == "Warning"]
    for status in pod["status"].get("initContainerStatuses", []) + pod["status"].get("containerStatuses", []):
        waiting = status["state"].get("waiting", {})
        if waiting.get("message") and waiting["reason"] not in BETWEEN_RUNS:
            found.append(waiting)
    return sorted({f"message: {one['reason']} {quote(one['message'])}" for one in found})


def comparable(lines: list[str]) -> list[str]:
    """The lines that two runs must have in common."""
    lasting = [line.split(maxsplit=1)[1] if line.startswith(" ") else line for line in lines if not line.startswith("~")]
    return [line for index, line in enumerate(lasting) if index == 0 or line != lasting[index - 1]]

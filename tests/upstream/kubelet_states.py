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


def termination(terminated: Json) -> str:
    message = json.dumps(terminated["message"]) if terminated.get("message") else ""
    return f"{terminated.get('reason', '')}({terminated['exitCode']}){message}"


def describe_container(status: Json) -> str:
    state, last = status["state"], status.get("lastState", {}).get("terminated")
    waiting = state.get("waiting", {}).get("reason")
    # A kubelet reports a container in back-off as terminated until it happens to sync the pod again.
    terminated = last if waiting == "CrashLoopBackOff" else state.get("terminated")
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


def comparable(lines: list[str]) -> list[str]:
    """The lines that two runs must have in common."""
    lasting = [line.split(maxsplit=1)[1] if line.startswith(" ") else line for line in lines if not line.startswith("~")]
    return [line for index, line in enumerate(lasting) if index == 0 or line != lasting[index - 1]]

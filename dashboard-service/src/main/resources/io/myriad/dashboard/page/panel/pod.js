import { h } from "preact";
import { usePolled } from "../data/api.js";
import { navigate, node } from "../data/route.js";
import { colored } from "../ui/ansi.js";
import { card, cause, code, div, objectLink, podBadge, select, span } from "../ui/elements.js";
import { moment, plural } from "../ui/format.js";
import { Events, labels, note } from "./parts.js";

const CREATING = ["Waiting", "ContainerCreating", "PodInitializing"];

/** @param {{ object: Reference, container: string }} props */
function Log({ object, container }) {
  const { value, error } = usePolled("log", { ...object, container });
  return value?.text
    ? h("div", { class: "log", tabIndex: 0 }, h("pre", null, colored(value.text)))
    : note(value ? "The log is empty." : error);
}

/** @type {(container: Container, pod: PodRow) => Standing} */
function standing({ exit, ready, state }, pod) {
  if (exit) return exit.exitCode ? "FAILED" : "SUCCEEDED";
  if (ready) return "READY";
  if (state === "Running") return pod.standing;
  return CREATING.includes(state) ? "STARTING" : "FAILING";
}

/** @type {(title: string, exit: Exit) => Child} */
const exitLine = (title, { reason, exitCode, time, message }) =>
  h(
    "p",
    null,
    `${title}: `,
    h("b", null, reason || "Terminated"),
    `, exit code ${exitCode}`,
    time > 0 && `, at ${moment(time)}`,
    message && `: ${message}`,
  );

/** @type {(container: Container, pod: PodRow) => Child} */
function containerItem(container, pod) {
  const { name, init, image, restarts, state, message, exit, lastExit, memoryLimit } = container;
  return h(
    "li",
    null,
    h("strong", null, name, init && " (init)"),
    podBadge(standing(container, pod), state),
    h(
      "p",
      { class: "note" },
      code(image),
      ` · ${plural(restarts, "restart")}`,
      memoryLimit && ` · memory limit ${memoryLimit}`,
    ),
    exit && exitLine("State", exit),
    lastExit && exitLine("Last state", lastExit),
    !exit && h("p", { class: "note" }, message),
  );
}

/** @param {Container} container */
const hasRun = ({ state, exit, lastExit }) => state === "Running" || exit || lastExit;

/**
 * Shows the chosen container's log, or else that of a container that has a problem.
 * @type {(object: Reference, containers: Container[], chosen: string) => Child}
 */
function logCard(object, containers, chosen) {
  const shown =
    containers.find(({ name }) => name === chosen) ??
    containers.find((one) => hasRun(one) && !one.ready && one.exit?.exitCode !== 0) ??
    containers.find(({ init }) => !init);
  const names = containers.map(({ name }) => [name]);
  return card(
    "Log",
    select("Container", shown?.name ?? "", names, (container) => navigate({ container }, true)),
    shown && hasRun(shown) ? h(Log, { object, container: shown.name }) : note("The container has not started."),
  );
}

/** @param {PanelProps} props */
export function PodPanel({ object, route }) {
  const { value, error } = usePolled("pod", object);
  if (!value) return note(error);
  const { pod, workload, containers } = value;
  const items = containers.map((container) => containerItem(container, pod));
  return div(
    "stack",
    card(
      "State",
      podBadge(pod.standing, pod.status),
      value.cause && cause(value.cause),
      !pod.node && value.message && value.message !== value.cause?.message && note(value.message),
      div(
        "legend",
        pod.node && span("key", "Node", objectLink(node(pod.node))),
        workload.kind !== "Pod" && span("key", workload.kind, objectLink(workload)),
      ),
    ),
    card("Containers", null, h("ul", { class: "entries" }, items)),
    logCard(object, containers, route.container),
    h(Events, object),
    labels(value.labels),
  );
}

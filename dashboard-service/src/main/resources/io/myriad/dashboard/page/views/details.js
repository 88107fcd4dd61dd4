// The panel for one node, workload or pod.
import { h } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { usePolled } from "../data/api.js";
import { navigate, node } from "../data/route.js";
import { badge, card, code, div, link, meter, objectLink, select, shares, span, table } from "../ui/elements.js";
import { clock, number, plural } from "../ui/format.js";
import { TryIt } from "./try-it.js";

/** @typedef {ViewProps & { object: Reference }} DetailProps */

/** Upstream's API server reads all Events of the namespace from etcd for each request. */
const EVENTS_INTERVAL_MILLIS = 10000;

const note = (text = "Loading…") => div("note", text);

/** @type {(title: string, texts: string[]) => Child} */
const chips = (title, texts) =>
  texts.length > 0 &&
  card(
    title,
    null,
    div(
      "chips",
      texts.map((text) => span("chip", text)),
    ),
  );

/** @param {Record<string, string>} all */
const labels = (all) =>
  chips(
    "Labels",
    Object.entries(all).map((pair) => pair.join("=")),
  );

/** @param {Rows<PodRow>} pods */
function podsCard(pods) {
  const list = table(pods, ({ namespace, name }) => [namespace, name], [
    ["Name", (pod) => objectLink({ ...pod, kind: "Pod" }), "wide"],
    ["Namespace", ({ namespace }) => namespace, "note"],
    ["Status", ({ group, status }) => badge(group, status)],
    ["Restarts", ({ restarts }) => restarts, "number"],
  ]);
  return card("Pods", span("note", number(pods.total)), pods.total ? list : note("No pods."));
}

/** @param {Reference} object */
function Events({ namespace, kind, name }) {
  const { value, error } = usePolled(
    "events",
    { namespace: namespace || "default", kind, name },
    EVENTS_INTERVAL_MILLIS,
  );
  const items = value?.events.rows.map(({ time, type, reason, message, count }) =>
    h(
      "li",
      null,
      badge(type === "Warning" ? "DEGRADED" : "IDLE", reason),
      span("note", count > 1 && `${count} times, last at `, clock(time)),
      h("p", null, message),
    ),
  );
  return card(
    "Events",
    null,
    items?.length ? h("ul", { class: "entries" }, items) : note(value ? "No events." : error),
  );
}

/** @param {{ object: Reference, container: string }} props */
function Log({ object, container }) {
  const { value, error } = usePolled("log", { ...object, container });
  return value?.text
    ? h("div", { class: "log", tabIndex: 0 }, h("pre", null, value.text))
    : note(value ? "The log is empty." : error);
}

/** @param {DetailProps} props */
function NodeDetails({ object, cluster }) {
  const { value, error } = usePolled("node", object);
  if (!value) return note(error);
  return div(
    "stack",
    badge(value.health),
    div(
      "",
      shares(value).map(({ name, part, whole, text }) => div("share", name, meter(part, whole), text)),
    ),
    cluster.settings.actions && value.simulated && h(TryIt, { cluster, node: object.name }),
    podsCard(value.pods),
    h(Events, object),
    chips("Taints", value.taints),
    labels(value.labels),
  );
}

/** @param {DetailProps} props */
function WorkloadDetails({ object, route }) {
  const { value, error } = usePolled("workload", object);
  if (!value) return note(error);
  return div(
    "stack",
    link({ view: "nodes", search: route.open.toLowerCase(), open: "" }, "Show its nodes on the map"),
    podsCard(value.pods),
    h(Events, object),
  );
}

/** @param {DetailProps} props */
function PodDetails({ object, route }) {
  const { value, error } = usePolled("pod", object);
  if (!value) return note(error);
  const { pod, workload, containers } = value;
  const container = route.container || (containers.find(({ init }) => !init)?.name ?? "");
  const items = containers.map(({ name, init, image, ready, restarts, state, message }) =>
    h(
      "li",
      null,
      h("strong", null, name, init && " (init)"),
      badge(ready ? "READY" : "PENDING", state),
      h("p", { class: "note" }, code(image), ` · ${plural(restarts, "restart")}`),
      h("p", null, message),
    ),
  );
  return div(
    "stack",
    div(
      "legend",
      badge(pod.group, pod.status),
      pod.node && span("key", "Node", objectLink(node(pod.node))),
      workload.kind !== "Pod" && span("key", workload.kind, objectLink(workload)),
    ),
    value.message && h("p", null, value.message),
    card("Containers", null, h("ul", { class: "entries" }, items)),
    card(
      "Log",
      select(
        "Container",
        container,
        containers.map(({ name }) => [name]),
        (name) => navigate({ container: name }, true),
      ),
      h(Log, { object, container }),
    ),
    h(Events, object),
    labels(value.labels),
  );
}

/** @param {ViewProps} props */
export function Details({ cluster, route }) {
  const [namespace = "", kind = "", name = ""] = route.open.split("/");
  const panel = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    const opener = /** @type {HTMLElement | null} */ (document.activeElement);
    return () => opener?.focus();
  }, []);
  useLayoutEffect(() => panel.current?.focus(), [route.open]);
  const Body =
    new Map([
      ["Node", NodeDetails],
      ["Pod", PodDetails],
    ]).get(kind) ?? WorkloadDetails;
  return h(
    "aside",
    { ref: panel, tabIndex: -1, role: "dialog", "aria-label": `${kind} ${name}` },
    h(
      "header",
      null,
      div("", note(namespace ? `${kind} in ${namespace}` : kind), h("h2", null, name)),
      h("button", { onClick: () => navigate({ open: "", container: "" }) }, "Close"),
    ),
    h(Body, { key: route.open, cluster, route, object: { namespace, kind, name } }),
  );
}

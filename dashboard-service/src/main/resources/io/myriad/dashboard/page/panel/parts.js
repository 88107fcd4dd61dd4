// What the panels of several kinds show.
import { h } from "preact";
import { usePolled } from "../data/api.js";
import { badge, card, div, objectLink, podBadge, span, table } from "../ui/elements.js";
import { moment, number } from "../ui/format.js";

/** Upstream's API server reads all Events of the namespace from etcd for each request. */
const EVENTS_INTERVAL_MILLIS = 10000;

export const note = (text = "Loading…") => div("note", text);

/** @type {(title: string, texts: string[]) => Child} */
export const chips = (title, texts) =>
  texts.length > 0 &&
  card(
    title,
    null,
    div(
      "chips",
      texts.map((text) => span("chip", text)),
    ),
  );

/** @param {Partial<Record<string, string>>} all */
export const labels = (all) =>
  chips(
    "Labels",
    Object.entries(all).map((pair) => pair.join("=")),
  );

/** @type {(pods: Rows<PodRow>, place: import("../ui/elements.js").Column<PodRow>, summary?: Child) => Child} */
export function podsCard(pods, place, summary) {
  const list = table(pods, ({ namespace, name }) => [namespace, name], [
    ["Name", (pod) => objectLink({ ...pod, kind: "Pod" }), "name"],
    place,
    ["Status", ({ standing, status }) => podBadge(standing, status), "state"],
    ["Restarts", ({ restarts }) => restarts, "number"],
  ]);
  return card("Pods", summary ?? span("note", number(pods.total)), pods.total ? list : note("No pods."));
}

/** @param {Reference} object */
export function Events({ namespace, kind, name }) {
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
      span("note", count > 1 && `${count} times, last at `, moment(time)),
      h("p", null, message),
    ),
  );
  return card(
    "Events",
    null,
    items?.length ? h("ul", { class: "entries events", tabIndex: 0 }, items) : note(value ? "No events." : error),
  );
}

import { h } from "preact";
import { badge, card, code, div, empty, span, table } from "../ui/elements.js";
import { clock, number, seconds } from "../ui/format.js";

/** @type {Record<string, string>} */
const SERVICES = {
  store: "Store",
  apiserver: "API server",
  controller: "Controllers",
  scheduler: "Scheduler",
  "hollow-nodes": "Simulated nodes",
};
const TIMELINE_MILLIS = 30 * 60000;

/** @param {Replica} replica */
const replicaRow = ({ name, role, problem }) =>
  h(
    "li",
    { key: name },
    badge(problem ? "NOT_READY" : "READY", name),
    role && span(`chip ${role}`, role),
    problem && span("note", problem),
  );

/** @param {ControlPlane} plane */
function timeline({ terms, time }) {
  if (!terms.length) return empty("No leader has been seen");
  const start = Math.max(time - TIMELINE_MILLIS, Math.min(...terms.map(({ since }) => since)));
  const share = (/** @type {number} */ at) => (100 * Math.max(0, at - start)) / Math.max(1, time - start);
  const byService = [...Map.groupBy(terms, ({ service }) => service)];
  const lanes = byService.map(([service, own]) => {
    const bars = own.map(({ leader, since }, index) => {
      const style = {
        left: `${share(since)}%`,
        right: `${Math.max(0, 100 - share(own[index + 1]?.since ?? Infinity))}%`,
      };
      return h(
        "span",
        { class: leader ? "" : "vacant", style, title: `${leader || "No leader"} since ${clock(since)}` },
        leader || "No leader",
      );
    });
    return [span("note", SERVICES[service]), div("lane", bars)];
  });
  const changes = byService
    .flatMap(([, own]) => own.slice(1))
    .sort((one, other) => other.since - one.since)
    .slice(0, 4);
  const texts = changes.map(({ service, leader, since }) =>
    span("key", h("b", null, clock(since)), leader ? `${leader} took over` : `${SERVICES[service]}: no leader`),
  );
  return div(
    "timeline",
    lanes,
    div("axis note", span("", clock(start)), "now"),
    div("legend", texts.length ? texts : "No hand-over since the dashboard has started."),
  );
}

/** @param {ControlPlane} plane */
function raftCard({ replicas, members }) {
  const stores = replicas.filter(({ service }) => service === "store");
  const group = members.map(({ name, id, learner }) => span("key", name, code(id), learner && "(learner)"));
  return (
    stores.length > 0 &&
    card(
      "Raft",
      null,
      table({ rows: stores }, ({ name }) => name, [
        ["Store", ({ name }) => name, "name"],
        ["Term", ({ raft }) => number(raft?.term), "number"],
        ["Committed", ({ raft }) => number(raft?.committedIndex), "number"],
        ["Applied", ({ raft }) => number(raft?.appliedIndex), "number"],
        ["Commit latency", ({ raft }) => seconds(raft?.commitSeconds), "number"],
      ]),
      div("legend", group.length ? [h("b", null, "Members"), group] : "The group has no leader."),
    )
  );
}

/** @param {ControlPlane} plane */
function serversCard({ replicas }) {
  return card(
    "API servers",
    null,
    table({ rows: replicas.filter(({ service }) => service === "apiserver") }, ({ name }) => name, [
      ["Server", ({ name }) => name, "name"],
      ["Requests/s", ({ load }) => number(load?.requestsPerSecond), "number"],
      ["Watches", ({ load }) => number(load?.watches), "number"],
      ["Rejected/s", ({ load }) => number(load?.rejectedPerSecond), "number"],
      ["Rejected in total", ({ load }) => number(load?.rejected), "number"],
    ]),
  );
}

/** @param {ViewProps} props */
export function ControlPlaneView({ cluster: { controlPlane: plane, settings } }) {
  if (!plane.replicas.length)
    return empty(plane.time ? "This cluster has no Leases of its control plane" : "Asking the replicas…");
  const services = [...Map.groupBy(plane.replicas, ({ service }) => service)].map(([service, replicas]) =>
    card(
      SERVICES[service] ?? service,
      span("note", `${replicas.filter(({ problem }) => !problem).length}/${replicas.length} ready`),
      h("ul", { class: "replicas" }, replicas.map(replicaRow)),
    ),
  );
  return div(
    "stack",
    div("columns", services),
    card("Leaders", null, timeline(plane)),
    settings.actuators && div("columns", raftCard(plane), serversCard(plane)),
  );
}

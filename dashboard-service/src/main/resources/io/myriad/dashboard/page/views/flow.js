import { h } from "preact";
import { Chart } from "../ui/chart.js";
import { card, div, empty, objectLink, span, table } from "../ui/elements.js";
import { number, seconds } from "../ui/format.js";

/** @type {import("../ui/chart.js").Series[]} */
const RATES = [
  { label: "Created", field: "created", color: "accent", dash: [7, 3] },
  { label: "Scheduled", field: "scheduled", color: "warn", dash: [2, 2] },
  { label: "Running", field: "running", color: "good" },
  { label: "Deleted", field: "deleted", color: "muted", dash: [6, 2, 2, 2] },
];

/** @type {import("../ui/chart.js").Series[]} */
const LATENCIES = [
  { label: "Median", field: "p50", color: "accent" },
  { label: "99th percentile", field: "p99", color: "warn", dash: [2, 2] },
];

/** Controllers create pods in batches, so the rates of single seconds are jagged. */
const AVERAGED_POINTS = 5;

/** @type {(point: FlowPoint, index: number, all: FlowPoint[]) => FlowPoint} */
function average(point, index, all) {
  const recent = all.slice(Math.max(0, index + 1 - AVERAGED_POINTS), index + 1);
  const means = RATES.map(({ field }) => [
    field,
    recent.reduce((sum, one) => sum + (one[field] ?? 0), 0) / recent.length,
  ]);
  return { ...point, ...Object.fromEntries(means) };
}

/** @param {FlowPoint[]} points */
export const ratesCard = (points) =>
  card(
    "Pods per second",
    span("note", `${AVERAGED_POINTS} s average`),
    h(Chart, { points: points.map(average), series: RATES, format: number }),
  );

/** @param {ViewProps} props */
export function Flow({ cluster: { flow, pending }, route }) {
  const latency = flow.some(({ p50 }) => p50 !== null)
    ? h(Chart, { points: flow, series: LATENCIES, format: seconds, dots: true })
    : empty("No pod has started recently");
  const groups = table(pending, ({ workload, cause }) => [workload, cause], [
    ["Workload", ({ workload }) => objectLink(workload)],
    ["Namespace", ({ workload }) => workload.namespace, "note"],
    ["Pods", ({ pods }) => number(pods), "number"],
    ["Cause", ({ cause }) => cause, "wide"],
  ]);
  return div(
    "stack",
    div("columns", ratesCard(flow), card("Pod start latency", span("note", "From created to running"), latency)),
    card(
      "Pending pods",
      span("note", "By workload and cause"),
      pending.total ? groups : empty(route.search ? "No pending pod matches the search" : "No pod is pending"),
    ),
  );
}

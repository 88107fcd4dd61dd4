import { h } from "preact";
import { isFiltered } from "../data/route.js";
import { Chart, roundUp } from "../ui/chart.js";
import { card, div, empty, objectLink, span, table } from "../ui/elements.js";
import { number, seconds } from "../ui/format.js";

/** @type {import("../ui/chart.js").Series[]} */
const RATES = [
  { label: "Created", field: "created", color: "accent" },
  { label: "Scheduled", field: "scheduled", color: "node-pressure" },
  { label: "Running", field: "running", color: "good" },
  { label: "Deleted", field: "deleted", color: "muted" },
];
/** The rates are often equal, so their lines would hide each other in one chart. */
const RATE_CHARTS = RATES.map((series) => [series]);

/** @type {import("../ui/chart.js").Series[]} */
const LATENCIES = [
  { label: "Median", field: "p50", color: "accent" },
  { label: "99th percentile", field: "p99", color: "warn", dash: [2, 2] },
];

/** Controllers create pods in batches, so the rates of single seconds are jagged. */
const AVERAGED_POINTS = 5;

/** @type {(point: Point, index: number, all: Point[]) => Point} */
function average(point, index, all) {
  const recent = all.slice(Math.max(0, index + 1 - AVERAGED_POINTS), index + 1);
  const means = RATES.map(({ field }) => [
    field,
    recent.reduce((sum, one) => sum + (one[field] ?? 0), 0) / recent.length,
  ]);
  return { ...point, ...Object.fromEntries(means) };
}

/** @param {Point[]} flow */
export function ratesCard(flow) {
  const points = flow.map(average);
  const top = roundUp(Math.max(...points.flatMap((point) => RATES.map(({ field }) => point[field] ?? 0))));
  const charts = RATE_CHARTS.map((series) => h(Chart, { points, series, format: number, top }));
  return card("Pods per second", span("note", `${AVERAGED_POINTS} s average`), div("rates", charts));
}

/** @param {ViewProps} props */
export function Flow({ cluster: { flow, pending }, route }) {
  const latency = flow.some(({ p50 }) => p50 !== null)
    ? h(Chart, { points: flow, series: LATENCIES, format: seconds, dots: true })
    : empty("No pod has started recently");
  const groups = table(pending, ({ workload, cause }) => [workload, cause], [
    ["Workload", ({ workload }) => objectLink(workload), "name"],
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
      pending.total ? groups : empty(isFiltered(route) ? "No pending pod matches" : "No pod is pending"),
    ),
  );
}

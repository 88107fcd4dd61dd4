import { isFiltered } from "../data/route.js";
import { badge, card, cause, code, div, empty, meter, objectLink, span, table } from "../ui/elements.js";
import { number } from "../ui/format.js";

/** @param {WorkloadRow} row */
export const runsToCompletion = ({ workload, health }) => workload.kind.endsWith("Job") || health === "COMPLETE";

/** @param {WorkloadRow} row */
export function progress(row) {
  const fraction = `${number(row.ready)}/${number(row.desired)}`;
  if (!runsToCompletion(row)) return fraction;
  return row.desired ? `${fraction} done` : "";
}

/** @type {(row: WorkloadRow, count?: number) => Child} */
export const explanation = ({ causes, message }, count) =>
  causes.length ? causes.slice(0, count).map(cause) : message && div("cause", message);

export const firstWorkload = () => code("kubectl create deployment web --image=nginx --replicas=100");

/** @param {ViewProps} props */
export function Workloads({ cluster: { workloads }, route }) {
  const list = table(workloads, ({ workload }) => workload, [
    ["State", ({ health }) => badge(health), "state"],
    ["Name", ({ workload }) => objectLink(workload), "name"],
    ["Namespace", ({ workload }) => workload.namespace, "note"],
    ["Kind", ({ workload }) => workload.kind, "note"],
    [
      "Ready",
      (row) => progress(row) && div("amount health", progress(row), meter(row.ready, row.desired)),
      "number plain",
    ],
    ["Up to date", (row) => !runsToCompletion(row) && row.workload.kind !== "Pod" && number(row.updated), "number"],
    ["Why", (row) => explanation(row, 2), "wide"],
  ]);
  const none = isFiltered(route) ? empty("No workload matches") : empty("No workloads yet", firstWorkload());
  return card("Workloads", span("note", "Unhealthy ones and rollouts first"), workloads.total ? list : none);
}

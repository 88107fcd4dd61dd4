import { badge, card, code, div, empty, meter, objectLink, span, table } from "../ui/elements.js";
import { number } from "../ui/format.js";

/** @param {ViewProps} props */
export function Workloads({ cluster: { workloads, pending }, route }) {
  const causes = new Map(pending.rows.toReversed().map(({ workload, cause }) => [JSON.stringify(workload), cause]));
  const list = table(workloads, ({ workload }) => workload, [
    ["State", ({ health }) => badge(health)],
    ["Name", ({ workload }) => objectLink(workload)],
    ["Namespace", ({ workload }) => workload.namespace, "note"],
    ["Kind", ({ workload }) => workload.kind, "note"],
    [
      "Ready",
      ({ ready, desired }) => div("amount health", `${number(ready)}/${number(desired)}`, meter(ready, desired)),
      "number",
    ],
    ["Up to date", ({ updated }) => number(updated), "number"],
    ["Message", ({ workload, message }) => message || causes.get(JSON.stringify(workload)), "wide note"],
  ]);
  const none = route.search
    ? empty("No workload matches the search")
    : empty("No workloads yet", code("kubectl create deployment web --image=nginx --replicas=100"));
  return card("Workloads", span("note", "Unhealthy ones and rollouts first"), workloads.total ? list : none);
}

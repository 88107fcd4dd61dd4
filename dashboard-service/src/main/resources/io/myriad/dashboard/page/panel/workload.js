import { h } from "preact";
import { usePolled } from "../data/api.js";
import { node } from "../data/route.js";
import { badge, card, code, div, link, objectLink, podBadge, span } from "../ui/elements.js";
import { number } from "../ui/format.js";
import { explanation, runsToCompletion } from "../views/workloads.js";
import { Events, note, podsCard } from "./parts.js";

/** @type {(name: string, value: Child) => Child} */
const fact = (name, value) => div("", h("dt", null, name), h("dd", null, value));

/** @param {WorkloadRow} row */
function replicas(row) {
  const ready = `${number(row.ready)} of ${number(row.desired)}`;
  return runsToCompletion(row)
    ? row.desired > 0 && fact("Succeeded", ready)
    : [fact("Ready", ready), fact("New replicas", number(row.updated)), fact("Old replicas", number(row.old))];
}

/** @param {WorkloadDetails} details */
function stateCard({ row, images, schedule, conditions }) {
  const chips = conditions.map(({ type, status, reason, message }) =>
    h("span", { class: "chip", title: message }, `${type}=${status}`, reason && ` · ${reason}`),
  );
  return card(
    "State",
    row && badge(row.health),
    row && explanation(row),
    h(
      "dl",
      { class: "facts" },
      row && replicas(row),
      schedule && fact("Schedule", code(schedule)),
      fact("Image", code(images.join(", "))),
    ),
    chips.length > 0 && div("chips", chips),
  );
}

/** @param {Dependent[]} dependents */
function dependentsCard(dependents) {
  const items = dependents.map(({ workload, images, ready, desired }) =>
    h(
      "li",
      { key: workload.name },
      objectLink(workload),
      span("note", code(images.join(", ")), ` · ${number(ready)}/${number(desired)}`),
    ),
  );
  return dependents[0] && card(`${dependents[0].workload.kind}s`, null, h("ul", { class: "entries" }, items));
}

/** @param {PanelProps} props */
export function WorkloadPanel({ object, route }) {
  const { value, error } = usePolled("workload", object);
  if (!value) return note(error);
  const standings = Object.entries(value.standings).map(([standing, count]) =>
    podBadge(/** @type {Standing} */ (standing), `${number(count)} ${standing.toLowerCase()}`),
  );
  return div(
    "stack",
    value.images.length > 0 && stateCard(value),
    link({ view: "nodes", search: route.open.toLowerCase(), namespace: "", open: "" }, "Show its nodes on the map"),
    dependentsCard(value.dependents),
    h(Events, object),
    podsCard(value.pods, ["Node", (pod) => pod.node && objectLink(node(pod.node))], div("legend", standings)),
  );
}

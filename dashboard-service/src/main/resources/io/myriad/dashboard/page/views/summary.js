import { h } from "preact";
import { div, meter, shares, span } from "../ui/elements.js";
import { number, total } from "../ui/format.js";

/** @type {(name: string, value: Child, rest: string, bar: Child) => Child} */
const tile = (name, value, rest, bar) =>
  h(
    "section",
    { class: "tile", "aria-label": name },
    h("h2", null, name),
    h("p", null, h("b", null, value), " ", span("note", rest)),
    bar,
  );

/** @type {(name: string, good: number, all: number) => Child} */
const health = (name, good, all) =>
  tile(name, number(good), `of ${number(all)}`, div(good < all ? "health lacking" : "health", meter(good, all)));

/** @param {Summary} summary */
export function tiles(summary) {
  const { nodes, pods, workloads } = summary;
  const { HEALTHY = 0, COMPLETE = 0, IDLE = 0 } = workloads;
  const active = total(pods) - (pods.SUCCEEDED ?? 0) - (pods.FAILED ?? 0);
  return div(
    "tiles",
    health("Nodes ready", total(nodes) - (nodes.NOT_READY ?? 0), total(nodes)),
    health("Pods ready", pods.READY ?? 0, active),
    tile("Pods pending", number(pods.PENDING ?? 0), "", div("waiting", meter(pods.PENDING ?? 0, active))),
    health("Workloads healthy", HEALTHY + COMPLETE + IDLE, total(workloads)),
    shares(summary).map(({ name, part, whole, text }) =>
      tile(
        `${name} requested`,
        `${number((100 * part) / whole)}%`,
        text.slice(text.indexOf("of ")),
        meter(part, whole),
      ),
    ),
  );
}

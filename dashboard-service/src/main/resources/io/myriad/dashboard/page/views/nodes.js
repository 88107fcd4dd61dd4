import { h } from "preact";
import { useMemo, useState } from "preact/hooks";
import { isFiltered, navigate } from "../data/route.js";
import { POD_COLORS } from "../map/card.js";
import { NodeMap, RESOURCES } from "../map/node-map.js";
import { HEALTH_COLORS, HEAT_STEPS, hasFailingPods } from "../map/paint.js";
import { badge, card, div, empty, link, objectLink, select, span } from "../ui/elements.js";
import { number, plural, words } from "../ui/format.js";
import { ratesCard } from "./flow.js";
import { TryIt } from "./try-it.js";
import { explanation, firstWorkload, progress } from "./workloads.js";

/** @param {string} color */
const swatch = (color) => h("i", { class: "swatch", style: { background: `var(--${color})` } });

/** @type {(counts: Counts<string>, coloring: import("../map/paint.js").Coloring) => Child} */
function legend(counts, { resource, top }) {
  const states = Object.entries(HEALTH_COLORS).filter(
    ([state]) => counts[state] && (!resource || state === "NOT_READY"),
  );
  const ramp = Array.from({ length: HEAT_STEPS + 1 }, (_, step) => swatch(`heat-${step}`));
  return [
    resource && span("key", "0", span("ramp", ramp), `${top}% of allocatable`),
    states.map(([state, color]) => span("key", swatch(color), words(state), h("b", null, number(counts[state])))),
  ];
}

/** @type {(cells: Map<string, MapCell>, cards: boolean) => Child} */
function podLegend(cells, cards) {
  const all = [...cells.values()];
  if (!cards) {
    const count = all.filter(hasFailingPods).length;
    return count > 0 && span("key", h("i", { class: "swatch dot" }), "With failing pods", h("b", null, number(count)));
  }
  return POD_COLORS.filter(([standing]) => standing === "READY" || all.some((cell) => cell.unhealthy[standing])).map(
    ([standing, color]) => span("key", swatch(color), `${words(standing)} pod`),
  );
}

/** @type {(cluster: Cluster, filtered: boolean) => Child} */
function attention({ workloads: { rows }, connection }, filtered) {
  const subject = [connection.unread && "known", filtered && "matching", "workloads"].filter(Boolean).join(" ");
  const urgent = rows.filter(({ health }) => !["HEALTHY", "PAUSED", "COMPLETE", "IDLE"].includes(health));
  const items = urgent.map((row) =>
    h(
      "li",
      { key: JSON.stringify(row.workload) },
      objectLink(row.workload),
      span("note", progress(row)),
      badge(row.health),
      explanation(row, 1),
    ),
  );
  return card(
    "Needs attention",
    link({ view: "workloads" }, "All workloads"),
    items.length
      ? h("ul", { class: "attention" }, items)
      : empty(
          rows.length ? `All ${subject} are healthy` : `No ${subject}`,
          !rows.length && !filtered && firstWorkload(),
        ),
  );
}

/** @param {ViewProps} props */
export function Nodes({ cluster, route }) {
  const { cells, choices, matches } = cluster;
  const [cards, setCards] = useState(false);
  const coloring = useMemo(() => {
    const resource = RESOURCES.find(([key]) => key === route.color)?.[0];
    // The scale ends near the fullest node, so that differences show in a lightly loaded cluster.
    const most = resource ? [...cells.values()].reduce((max, cell) => Math.max(max, cell[resource]), 0) : 0;
    return { resource, top: [10, 25, 50].find((top) => most <= top) ?? 100 };
  }, [cells, route.color]);
  const groupings = [...new Set(["zone", "pool", ...choices.labels, route.group])].map((key) => [key]);
  const colors = [["state", "State"], ...RESOURCES].map(([color, name]) =>
    link({ color }, name, color === (coloring.resource ?? "state")),
  );
  const controls = div(
    "controls",
    span("note", "Group by"),
    select("Group by", route.group, groupings, (group) => navigate({ group })),
    h("nav", { class: "segments", "aria-label": "Color by" }, colors),
  );
  const found =
    isFiltered(route) && h("output", null, `Matches: ${plural(matches.pods, "pod")}, ${plural(matches.nodes, "node")}`);
  return div(
    "overview",
    card(
      "Node map",
      controls,
      cells.size
        ? h(NodeMap, { cells, route, coloring, onLayout: setCards })
        : empty("This cluster has no nodes", "They appear here as soon as they register."),
      div("legend", legend(cluster.summary.nodes, coloring), podLegend(cells, cards), found),
    ),
    div(
      "rail",
      ratesCard(cluster.flow),
      attention(cluster, isFiltered(route)),
      cluster.settings.actions && h(TryIt, { cluster }),
    ),
  );
}

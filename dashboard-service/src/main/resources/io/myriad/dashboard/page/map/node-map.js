import { h } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { isFiltered, navigate, node, opening } from "../data/route.js";
import { badge, div, meter, podBadge, span } from "../ui/elements.js";
import { number, plural } from "../ui/format.js";
import { useSurface } from "../ui/surface.js";
import { POD_COLORS } from "./card.js";
import { arrange, cellAt, groupCells, HEADING, locate } from "./layout.js";
import { paint } from "./paint.js";

/** @type {[Resource, string][]} */
export const RESOURCES = [
  ["cpu", "CPU"],
  ["memory", "Memory"],
  ["gpus", "GPUs"],
  ["pods", "Pods"],
];
const LONG_HEADING_WIDTH = 170;
const TOOLTIP = { width: 230, height: 190 };

/** @type {(block: import("./layout.js").Block, pitch: number) => Child} */
function heading({ name, cells, x, y, columns }, pitch) {
  const down = cells.filter((cell) => cell.health === "NOT_READY").length;
  const pods = cells.reduce((sum, cell) => sum + cell.podCount, 0);
  const style = { left: `${x}px`, top: `${y - HEADING}px`, width: `${columns * pitch}px` };
  return h(
    "div",
    { class: "group", style, title: name },
    h("h3", null, name),
    down
      ? badge("NOT_READY", `${number(down)} of ${number(cells.length)} not ready`)
      : span(
          "note",
          plural(cells.length, "node"),
          columns * pitch >= LONG_HEADING_WIDTH && ` · ${plural(pods, "pod")}`,
        ),
  );
}

/** @param {MapCell} cell */
function describe(cell) {
  const rows = RESOURCES.filter(([key]) => cell[key] >= 0).map(([key, name]) =>
    div("share", name, meter(cell[key], 100), key === "pods" ? number(cell.podCount) : `${cell[key]}%`),
  );
  const pods = POD_COLORS.map(([standing]) => {
    const count = cell.unhealthy[standing];
    return count && podBadge(standing, plural(count, `${standing.toLowerCase()} pod`));
  });
  return [h("strong", null, cell.name), badge(cell.health), pods, rows];
}

/**
 * Every node as a cell. The pointer or the arrow keys choose one, and a click or Enter opens it.
 * @param {{ cells: Map<string, MapCell>, route: Route, coloring: import("./paint.js").Coloring, onLayout: (cards: boolean) => void }} props
 */
export function NodeMap({ cells, route, coloring, onLayout }) {
  const { ref, width, height, css } = useSurface();
  const canvas = useRef(/** @type {HTMLCanvasElement | null} */ (null));
  const [pointed, setPointed] = useState("");
  const groups = useMemo(() => groupCells(cells.values(), route.group), [cells, route.group]);
  const layout = useMemo(() => arrange(width ? groups : [], width, height), [groups, width, height]);
  const filtered = isFiltered(route);
  useLayoutEffect(() => onLayout(layout.cards), [layout.cards, onLayout]);
  useLayoutEffect(() => {
    const context = canvas.current?.getContext("2d");
    if (!context) return;
    Object.assign(context.canvas, { width: width * devicePixelRatio, height: layout.height * devicePixelRatio });
    context.scale(devicePixelRatio, devicePixelRatio);
    paint(context, layout, coloring, filtered, css);
  }, [layout, width, coloring, filtered, css]);

  const current = locate(layout, pointed);
  const under = (/** @type {MouseEvent} */ event) => cellAt(layout, event.offsetX, event.offsetY)?.name ?? "";
  const open = (/** @type {string} */ name) => name && navigate(opening(node(name)));
  /** @param {KeyboardEvent} event */
  const onKeyDown = (event) => {
    const all = groups.flatMap((group) => group.cells);
    const [row, page] = [current?.block.columns ?? 1, current?.block.cells.length ?? 1];
    const step = {
      ArrowLeft: -1,
      ArrowRight: 1,
      ArrowUp: -row,
      ArrowDown: row,
      PageUp: -page,
      PageDown: page,
      Home: -Infinity,
      End: Infinity,
    }[event.key];
    if (!step && event.key !== "Enter") return;
    event.preventDefault();
    if (!step) return open(pointed);
    const index = all.findIndex((cell) => cell.name === pointed) + step;
    setPointed(all[Math.max(0, Math.min(all.length - 1, index))]?.name ?? "");
  };
  const rings = [current, locate(layout, route.open.split("/Node/")[1] ?? "")].map(
    (place) =>
      place &&
      h("div", {
        class: "ring",
        style: { left: `${place.x}px`, top: `${place.y}px`, width: `${place.width}px`, height: `${place.height}px` },
      }),
  );
  const tooltip = current && {
    width: `${TOOLTIP.width}px`,
    left: `${current.x > width / 2 ? Math.max(0, current.x - TOOLTIP.width - 10) : Math.min(current.x + layout.pitch + 10, width - TOOLTIP.width)}px`,
    top: `${Math.max(0, Math.min(current.y, Math.max(height, layout.height) - TOOLTIP.height))}px`,
  };
  return h(
    "div",
    { class: "map", ref },
    h("canvas", {
      ref: canvas,
      tabIndex: 0,
      role: "application",
      "aria-label": `Map of ${plural(cells.size, "node")}. Arrow keys choose a node, and Enter opens it.`,
      style: { width: `${width}px`, height: `${layout.height}px`, cursor: current ? "pointer" : "default" },
      onMouseMove: (/** @type {MouseEvent} */ event) => setPointed(under(event)),
      onClick: (/** @type {MouseEvent} */ event) => open(under(event)),
      onMouseLeave: () => setPointed(""),
      onKeyDown,
    }),
    layout.blocks.map((block) => heading(block, layout.pitch)),
    rings,
    h(
      "div",
      { "aria-live": "polite" },
      current && h("div", { class: "tooltip", role: "tooltip", style: tooltip }, describe(current.cell)),
    ),
  );
}

import { fill, mark, paintCard } from "./card.js";
import { position } from "./layout.js";

/** @typedef {{ resource?: Resource, top: number }} Coloring by state, or by a resource on a scale from 0 to top percent */

/** @type {Record<NodeHealth, string>} */
export const HEALTH_COLORS = {
  READY: "node",
  NOT_READY: "node-down",
  FAILING: "node-failing",
  PRESSURE: "node-pressure",
  CORDONED: "node-cordoned",
};
export const HEAT_STEPS = 8;
const MARK_SIZE_MIN = 8;

/**
 * Whether pods fail on a node that is ready.
 * @param {MapCell} cell
 */
export const hasFailingPods = ({ health, unhealthy }) => health !== "NOT_READY" && Boolean(unhealthy.FAILING);

/** @type {(cell: MapCell, coloring: Coloring) => string} */
function colorOf(cell, { resource, top }) {
  if (!resource || cell.health === "NOT_READY") return HEALTH_COLORS[cell.health];
  return cell[resource] < 0 ? "line" : `heat-${Math.min(HEAT_STEPS, Math.ceil((HEAT_STEPS * cell[resource]) / top))}`;
}

/** @type {(brush: import("./card.js").Brush, cell: MapCell, color: string, box: import("./card.js").Box) => void} */
function paintSquare(brush, cell, color, box) {
  const { context, css } = brush;
  const { x, y, width: size } = box;
  if (size < MARK_SIZE_MIN) {
    context.fillStyle = css(color);
    context.fillRect(x, y, size, size);
  } else {
    fill(brush, color, box, Math.min(8, size / 6));
    if (cell.health !== "READY") mark(context, cell.health === "NOT_READY", x, y, size);
  }
  if (!hasFailingPods(cell)) return;
  fill(brush, "node-down", { x: x + size / 4, y: y + size / 4, width: size / 2, height: size / 2 }, size);
  context.lineWidth = size / 16;
  context.stroke();
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {import("./layout.js").Layout} layout
 * @param {Coloring} coloring
 * @param {boolean} searching whether to fade the nodes that do not match
 * @param {(name: string) => string} css
 */
export function paint(context, layout, coloring, searching, css) {
  const brush = { context, css };
  const mostPods = layout.cards
    ? Math.max(...layout.blocks.flatMap(({ cells }) => cells.map((cell) => cell.podCount)))
    : 0;
  context.strokeStyle = css("surface");
  for (const block of layout.blocks) {
    for (const [index, cell] of block.cells.entries()) {
      const box = position(block, index, layout);
      context.globalAlpha = searching && !cell.matched ? 0.16 : 1;
      if (layout.cards) paintCard(brush, cell, colorOf(cell, coloring), box, mostPods);
      else paintSquare(brush, cell, colorOf(cell, coloring), box);
    }
  }
}

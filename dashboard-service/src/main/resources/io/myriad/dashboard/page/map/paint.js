import { plural, words } from "../ui/format.js";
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
const TEXT_SIZE_MIN = 72;
const LINE_HEIGHT = 24;

/** @param {number} pitch */
export const cellSize = (pitch) => pitch - Math.min(6, Math.ceil(pitch / 12));

/** @type {(cell: Cell, coloring: Coloring) => string} */
function colorOf(cell, { resource, top }) {
  if (!resource || cell.health === "NOT_READY") return HEALTH_COLORS[cell.health];
  return cell[resource] < 0 ? "raised" : `heat-${Math.min(HEAT_STEPS, Math.ceil((HEAT_STEPS * cell[resource]) / top))}`;
}

/**
 * Marks unhealthy nodes by shape too: a cross if they are not ready, otherwise a slash.
 * @type {(context: CanvasRenderingContext2D, cell: Cell, x: number, y: number, size: number) => void}
 */
function mark(context, cell, x, y, size) {
  const [near, far] = [size * 0.28, size * 0.72];
  context.lineWidth = Math.min(2.5, size / 8);
  context.beginPath();
  context.moveTo(x + far, y + near);
  context.lineTo(x + near, y + far);
  if (cell.health === "NOT_READY") {
    context.moveTo(x + near, y + near);
    context.lineTo(x + far, y + far);
  }
  context.stroke();
}

/** @type {(context: CanvasRenderingContext2D, text: string, width: number) => string} */
function shorten(context, text, width) {
  let shown = text;
  for (let start = 1; start < text.length && context.measureText(shown).width > width; start++)
    shown = `…${text.slice(start)}`;
  return shown;
}

/**
 * Writes name, state and allocation into a large cell, in black or white as its fill requires.
 * @type {(context: CanvasRenderingContext2D, cell: Cell, x: number, y: number, size: number, font: string) => void}
 */
function label(context, cell, x, y, size, font) {
  const fill = Number.parseInt(String(context.fillStyle).slice(1), 16);
  const brightness = 0.3 * (fill >> 16) + 0.59 * ((fill >> 8) & 255) + 0.11 * (fill & 255);
  context.fillStyle = brightness > 130 ? "#0b1520" : "#fff";
  context.font = `600 13px ${font}`;
  context.fillText(shorten(context, cell.name, size - 16), x + 9, y + 21);
  context.font = `12px ${font}`;
  context.fillText(words(cell.health), x + 9, y + 38);
  const lines = [
    { text: plural(cell.podCount, "pod"), percent: cell.pods },
    { text: `CPU ${Math.max(0, cell.cpu)}%`, percent: cell.cpu },
    { text: `Memory ${Math.max(0, cell.memory)}%`, percent: cell.memory },
  ].slice(0, Math.floor((size - 48) / LINE_HEIGHT));
  const alpha = context.globalAlpha;
  context.font = `11px ${font}`;
  for (const [index, { text, percent }] of lines.toReversed().entries()) {
    const bar = y + size - 12 - index * LINE_HEIGHT;
    context.globalAlpha = alpha;
    context.fillText(text, x + 9, bar - 5);
    context.fillRect(x + 9, bar, ((size - 18) * Math.min(100, Math.max(0, percent))) / 100, 2);
    context.globalAlpha = alpha / 5;
    context.fillRect(x + 9, bar, size - 18, 2);
  }
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {import("./layout.js").Layout} layout
 * @param {Coloring} coloring
 * @param {boolean} searching whether to fade the nodes that do not match
 * @param {(name: string) => string} css
 */
export function paint(context, { blocks, pitch }, coloring, searching, css) {
  const size = cellSize(pitch);
  context.strokeStyle = css("surface");
  for (const block of blocks) {
    for (const [index, cell] of block.cells.entries()) {
      const { x, y } = position(block, index, pitch);
      context.globalAlpha = searching && !cell.matched ? 0.16 : 1;
      context.fillStyle = css(colorOf(cell, coloring));
      if (size < MARK_SIZE_MIN) {
        context.fillRect(x, y, size, size);
        continue;
      }
      context.beginPath();
      context.roundRect(x, y, size, size, Math.min(8, size / 6));
      context.fill();
      if (size >= TEXT_SIZE_MIN) label(context, cell, x, y, size, css("font"));
      else if (cell.health !== "READY") mark(context, cell, x, y, size);
    }
  }
}

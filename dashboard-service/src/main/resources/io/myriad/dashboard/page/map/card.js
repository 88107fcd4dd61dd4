// Draws a node that has room for its name, its pods and its requests.
import { plural, total, words } from "../ui/format.js";

/** @typedef {{ x: number, y: number, width: number, height: number }} Box */
/** @typedef {{ context: CanvasRenderingContext2D, css: (name: string) => string }} Brush */

/** @type {[Standing, string][]} in the order in which pods are drawn */
export const POD_COLORS = [
  ["FAILING", "node-down"],
  ["BLOCKED", "pod-blocked"],
  ["STARTING", "accent"],
  ["READY", "pod"],
  ["TERMINATING", "node-cordoned"],
];
const TITLE_HEIGHT = 24;
const LONG_TITLE_WIDTH = 122;
const FOOTER_HEIGHT = 26;
/** Smaller cards have no footer, and narrower margins. */
const ROOMY = { width: 140, height: 104 };
const POD_PITCH = { min: 2, marked: 9, slots: 11, loose: 14, max: 26 };

/**
 * Marks a square by shape, so that color is not needed: with a cross, or else with a slash.
 * @type {(context: CanvasRenderingContext2D, crossed: boolean, x: number, y: number, size: number) => void}
 */
export function mark(context, crossed, x, y, size) {
  const [near, far] = [size * 0.28, size * 0.72];
  context.lineWidth = Math.min(2.5, size / 8);
  context.beginPath();
  context.moveTo(x + far, y + near);
  context.lineTo(x + near, y + far);
  if (crossed) {
    context.moveTo(x + near, y + near);
    context.lineTo(x + far, y + far);
  }
  context.stroke();
}

/** @type {(brush: Brush, color: string, box: Box, radii: number | number[]) => void} */
export function fill({ context, css }, color, { x, y, width, height }, radii) {
  context.fillStyle = css(color);
  context.beginPath();
  context.roundRect(x, y, width, height, radii);
  context.fill();
}

/** @type {(context: CanvasRenderingContext2D, text: string, width: number) => string} */
function shorten(context, text, width) {
  let shown = text;
  for (let start = 1; start < text.length && context.measureText(shown).width > width; start++)
    shown = `…${text.slice(start)}`;
  return shown;
}

/**
 * Writes name and state in black or white, as the current fill requires.
 * @type {(brush: Brush, cell: MapCell, box: Box) => void}
 */
function title({ context, css }, cell, { x, y, width }) {
  const rgb = Number.parseInt(String(context.fillStyle).slice(1), 16);
  const brightness = 0.3 * (rgb >> 16) + 0.59 * ((rgb >> 8) & 255) + 0.11 * (rgb & 255);
  context.fillStyle = brightness > 130 ? "#0b1520" : "#fff";
  const [long, short] =
    cell.health === "READY"
      ? [plural(cell.podCount, "pod"), ""]
      : [words(cell.health), cell.health === "NOT_READY" ? "×" : "/"];
  const state = width >= LONG_TITLE_WIDTH ? long : short;
  context.font = `12px ${css("font")}`;
  const taken = context.measureText(state).width;
  context.fillText(state, x + width - taken, y + 16);
  context.font = `600 12px ${css("font")}`;
  context.fillText(shorten(context, cell.name, width - taken - 4), x, y + 16);
}

/** @type {(box: Box, count: number) => number} */
function podPitch({ width, height }, count) {
  let pitch = POD_PITCH.max;
  while (pitch > POD_PITCH.min && Math.floor(width / pitch) * Math.floor(height / pitch) < count) pitch--;
  return pitch;
}

/**
 * Draws a square for each pod, and for each free place if there is room.
 * @type {(brush: Brush, cell: MapCell, box: Box, mostPods: number) => void}
 */
function pods(brush, cell, box, mostPods) {
  const slots = podPitch(box, cell.podCapacity) >= POD_PITCH.slots ? cell.podCapacity : 0;
  const pitch = slots
    ? podPitch(box, Math.max(slots, cell.podCount))
    : Math.min(POD_PITCH.loose, podPitch(box, mostPods));
  const columns = Math.floor(box.width / pitch);
  const size = pitch - Math.ceil(pitch / 7);
  const step = (box.width - size) / Math.max(1, columns - 1);
  const counts = { ...cell.unhealthy, READY: Math.max(0, cell.podCount - total(cell.unhealthy)) };
  const all = POD_COLORS.flatMap((kind) => Array.from({ length: counts[kind[0]] ?? 0 }, () => kind));
  const shown = Math.min(Math.max(slots, all.length), columns * Math.floor(box.height / pitch));
  for (let index = 0; index < shown; index++) {
    const [standing, color] = all[index] ?? ["", "slot"];
    const [x, y] = [box.x + (index % columns) * step, box.y + Math.floor(index / columns) * pitch];
    fill(brush, color, { x, y, width: size, height: size }, size / (standing === "STARTING" ? 2 : 5));
    if (pitch >= POD_PITCH.marked && (standing === "FAILING" || standing === "BLOCKED"))
      mark(brush.context, standing === "FAILING", x, y, size);
  }
}

/** @type {(brush: Brush, cell: MapCell, box: Box) => void} */
function footer(brush, { cpu, memory }, box) {
  const { context, css } = brush;
  const width = (box.width - 10) / 2;
  context.font = `11px ${css("font")}`;
  for (const [index, [name, percent]] of Object.entries({ CPU: cpu, Memory: memory }).entries()) {
    if (percent < 0) continue;
    const bar = { x: box.x + index * (width + 10), y: box.y + box.height - 3, width, height: 3 };
    context.fillStyle = css("muted");
    context.fillText(`${name} ${percent}%`, bar.x, bar.y - 5, width);
    fill(brush, "line", bar, 2);
    fill(brush, "accent", { ...bar, width: (width * Math.min(100, percent)) / 100 }, 2);
  }
}

/** @type {(brush: Brush, cell: MapCell, color: string, box: Box, mostPods: number) => void} */
export function paintCard(brush, cell, color, box, mostPods) {
  const roomy = box.width >= ROOMY.width && box.height >= ROOMY.height;
  const margin = roomy ? 9 : 5;
  const inner = { ...box, x: box.x + margin, width: box.width - 2 * margin, height: box.height - margin };
  fill(brush, cell.health === "NOT_READY" ? "raised-down" : "raised", box, 8);
  fill(brush, color, { ...box, height: TITLE_HEIGHT }, [8, 8, 0, 0]);
  title(brush, cell, inner);
  const top = TITLE_HEIGHT + margin;
  pods(brush, cell, { ...inner, y: box.y + top, height: inner.height - top - (roomy ? FOOTER_HEIGHT : 0) }, mostPods);
  if (roomy) footer(brush, cell, inner);
}

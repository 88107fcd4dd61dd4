// Arranges groups of nodes as blocks of cards or of square cells, as large as the available area allows.

/** @typedef {{ name: string, cells: MapCell[] }} Group */
/** @typedef {Group & { x: number, y: number, columns: number }} Block */
/** @typedef {{ pitch: number, rowPitch: number, cards: boolean, height: number, blocks: Block[] }} Layout */

export const HEADING = 38;
const GAP = 16;
const BLOCK_WIDTH_MIN = 124;
const PITCH_MAX = 64;
const PITCH_MIN = 3;
const CARD = { gap: 6, widthMin: 80, heightMin: 62, heightMax: 420, aspect: 1.3, aspectMin: 0.6, aspectMax: 2.6 };
const SHELVES_MAX = 10;
/** The smallest groups beyond this number are merged, since a label may have a value for each node. */
const GROUPS_MAX = 40;

const collator = new Intl.Collator("en", { numeric: true });
/** @type {(one: { name: string }, other: { name: string }) => number} */
const byName = (one, other) => collator.compare(one.name, other.name);

/**
 * @param {Iterable<MapCell>} all
 * @param {string} label
 * @returns {Group[]}
 */
export function groupCells(all, label) {
  const byValue = Map.groupBy([...all].sort(byName), (cell) => cell.group);
  const unlabeled = byValue.size === 1 ? "All nodes" : `No ${label}`;
  const groups = [...byValue]
    .map(([name, cells]) => ({ name: name || unlabeled, cells }))
    .sort((one, other) => other.cells.length - one.cells.length);
  const rest = groups.splice(GROUPS_MAX).flatMap(({ cells }) => cells);
  groups.sort(byName);
  return rest.length ? [...groups, { name: "Other values", cells: rest }] : groups;
}

/**
 * Places blocks of a given number of rows from left to right, and starts a new shelf when one is full.
 * @type {(groups: Group[], width: number, pitch: number, rows: number) => Layout}
 */
function pack(groups, width, pitch, rows) {
  let [x, y, height] = [0, HEADING, 0];
  const blocks = groups.map((group) => {
    const wanted = Math.ceil(Math.max(group.cells.length / rows, BLOCK_WIDTH_MIN / pitch));
    const columns = Math.max(1, Math.min(wanted, Math.floor(width / pitch)));
    if (x > 0 && x + columns * pitch > width) [x, y] = [0, height + GAP / 2 + HEADING];
    const block = { ...group, x, y, columns };
    x += columns * pitch + GAP;
    height = Math.max(height, y + Math.ceil(group.cells.length / columns) * pitch);
    return block;
  });
  return { pitch, rowPitch: pitch, cards: false, height, blocks };
}

/**
 * Fills the area with cards, in shelves of a given number of blocks that have a given number of columns.
 * @type {(groups: Group[], width: number, height: number, perShelf: number, columns: number) => Layout}
 */
function spread(groups, width, height, perShelf, columns) {
  const shelves = [...Map.groupBy(groups, (_, index) => Math.floor(index / perShelf)).values()];
  const rows = (/** @type {Group[]} */ shelf) =>
    Math.max(...shelf.map(({ cells }) => Math.ceil(cells.length / columns)));
  const across = (width + CARD.gap - (perShelf - 1) * GAP) / perShelf / columns;
  const down = (height - shelves.length * HEADING) / shelves.reduce((sum, shelf) => sum + rows(shelf), 0);
  const rowPitch = Math.floor(Math.min(down, across / CARD.aspectMin, CARD.heightMax));
  const pitch = Math.floor(Math.min(across, rowPitch * CARD.aspectMax));
  let bottom = 0;
  const blocks = shelves.flatMap((shelf) => {
    const y = bottom + HEADING;
    bottom = y + rows(shelf) * rowPitch;
    return shelf.map((group, index) => ({ ...group, x: index * Math.floor(columns * across + GAP), y, columns }));
  });
  return { pitch, rowPitch, cards: true, height: bottom, blocks };
}

/** @type {(groups: Group[], width: number, height: number) => Layout | undefined} */
function largestCards(groups, width, height) {
  // The area, less a little for an unusual shape.
  const score = (/** @type {Layout} */ { pitch, rowPitch }) =>
    pitch * rowPitch * (1 - Math.abs(Math.log(pitch / rowPitch / CARD.aspect)) / 6);
  const layouts = [];
  for (let perShelf = 1; perShelf <= Math.min(groups.length, width / BLOCK_WIDTH_MIN); perShelf++) {
    for (let columns = 1; columns * perShelf * CARD.widthMin <= width; columns++)
      layouts.push(spread(groups, width, height, perShelf, columns));
  }
  return layouts
    .filter(({ pitch, rowPitch }) => pitch >= CARD.widthMin && rowPitch >= CARD.heightMin)
    .sort((one, other) => score(other) - score(one))[0];
}

/**
 * The result is higher than the area only if even the smallest cells do not fit.
 * @type {(groups: Group[], width: number, height: number) => Layout}
 */
export function arrange(groups, width, height) {
  const cards = largestCards(groups, width, height);
  if (cards) return cards;
  // Whole device pixels keep the edges sharp.
  for (let pixels = Math.floor(PITCH_MAX * devicePixelRatio); pixels >= PITCH_MIN * devicePixelRatio; pixels--) {
    const pitch = pixels / devicePixelRatio;
    for (let shelves = 1; shelves <= SHELVES_MAX; shelves++) {
      let rows = Math.floor(((height + GAP / 2) / shelves - HEADING - GAP / 2) / pitch);
      if (rows < 1 || pack(groups, width, pitch, rows).height > height) continue;
      // Flatter blocks fill the width.
      while (rows > 1 && pack(groups, width, pitch, rows - 1).height <= pack(groups, width, pitch, rows).height) rows--;
      return pack(groups, width, pitch, rows);
    }
  }
  return pack(groups, width, PITCH_MIN + 1, BLOCK_WIDTH_MIN / PITCH_MIN);
}

/** @type {(block: Block, index: number, layout: Layout) => import("./card.js").Box} */
export function position({ x, y, columns }, index, { pitch, rowPitch }) {
  const gap = Math.min(CARD.gap, Math.ceil(Math.min(pitch, rowPitch) / 12));
  return {
    x: x + (index % columns) * pitch,
    y: y + Math.floor(index / columns) * rowPitch,
    width: pitch - gap,
    height: rowPitch - gap,
  };
}

/** @type {(layout: Layout, x: number, y: number) => MapCell | undefined} */
export function cellAt({ blocks, pitch, rowPitch }, x, y) {
  const block = blocks.findLast((one) => x >= one.x && x < one.x + one.columns * pitch && y >= one.y);
  return block?.cells[Math.floor((y - block.y) / rowPitch) * block.columns + Math.floor((x - block.x) / pitch)];
}

/**
 * @param {Layout} layout
 * @param {string} name
 */
export function locate(layout, name) {
  for (const block of name ? layout.blocks : []) {
    const index = block.cells.findIndex((cell) => cell.name === name);
    const cell = block.cells[index];
    if (cell) return { block, cell, ...position(block, index, layout) };
  }
  return undefined;
}

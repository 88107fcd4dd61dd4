// Stateless building blocks. Text is always passed as a child, so it is never parsed as markup.
import { h } from "preact";
import { href, navigate, opening } from "../data/route.js";
import { bytes, number, plural, words } from "./format.js";

/** @typedef {Counts<"good" | "busy" | "warn" | "bad">} ToneCounts */
/**
 * @template T
 * @typedef {[heading: Child, cell: (row: T) => Child, classes?: string, label?: string]} Column
 */

/** @type {Record<NodeHealth | Standing | WorkloadHealth, string>} */
const TONES = {
  READY: "good",
  HEALTHY: "good",
  NOT_READY: "bad",
  DOWN: "bad",
  FAILED: "bad",
  DEGRADED: "warn",
  PRESSURE: "warn",
  FAILING: "warn",
  BLOCKED: "warn",
  STARTING: "busy",
  PAUSED: "idle",
  ROLLING_OUT: "busy",
  TERMINATING: "idle",
  CORDONED: "idle",
  SUCCEEDED: "idle",
  COMPLETE: "idle",
  IDLE: "idle",
};

/** @type {(classes: string, ...children: Child[]) => import("preact").JSX.Element} */
export const div = (classes, ...children) => h("div", { class: classes }, ...children);

/** @type {(classes: string, ...children: Child[]) => Child} */
export const span = (classes, ...children) => h("span", { class: classes }, ...children);

/** @param {keyof TONES} state */
export const badge = (state, text = words(state)) => span(`badge ${TONES[state]}`, text);

/**
 * A failing node is still ready, but a failing pod is not.
 * @type {(standing: Standing, text: string) => Child}
 */
export const podBadge = (standing, text) => badge(standing === "FAILING" ? "NOT_READY" : standing, text);

/** @param {Cause} cause */
export const cause = ({ reason, message, pods }) =>
  h(
    "p",
    { class: "cause", title: message },
    h("b", null, reason),
    pods > 1 && ` (${plural(pods, "pod")})`,
    message && `: ${message}`,
  );

/** @type {(title: string, aside: Child, ...children: Child[]) => import("preact").JSX.Element} */
export const card = (title, aside, ...children) =>
  h("section", { class: "card", "aria-label": title }, h("header", null, h("h2", null, title), aside), ...children);

/** @type {(title: string, ...details: Child[]) => import("preact").JSX.Element} */
export const empty = (title, ...details) =>
  div("empty", h("strong", null, title), ...details.map((detail) => h("p", null, detail)));

/** @param {string} text */
export const code = (text) => h("code", null, text);

/**
 * @param {Partial<Route>} change
 * @param {Child} text
 */
export function link(change, text, current = false) {
  /** @param {MouseEvent} event */
  const onClick = (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    navigate(change);
  };
  return h("a", { href: href(change), onClick, "aria-current": current }, text);
}

/** @param {Reference} object */
export const objectLink = (object) => link(opening(object), object.name);

/**
 * @param {string} label
 * @param {string} value
 * @param {string[][]} options each a value and, if it differs, its text
 * @param {(value: string) => void} choose
 */
export function select(label, value, options, choose) {
  /** @param {Event} event */
  const onChange = (event) => choose(/** @type {HTMLSelectElement} */ (event.target).value);
  return h(
    "select",
    { "aria-label": label, value, onChange },
    options.map(([key, text = key]) => h("option", { key, value: key }, text)),
  );
}

/**
 * @param {number} part
 * @param {number} whole
 */
export const meter = (part, whole) =>
  span("meter", h("i", { style: { width: `${whole ? Math.min(100, (100 * part) / whole) : 0}%` } }));

/** @param {ToneCounts} counts */
export const stacked = (counts) =>
  span(
    "meter stacked",
    Object.entries(counts).map(([tone, count]) => count > 0 && h("i", { class: tone, style: { flexGrow: count } })),
  );

/**
 * Lists the requested share of each resource that exists.
 * @param {{ requested: Usage, allocatable: Usage }} usage
 */
export function shares({ requested, allocatable }) {
  /** @type {(name: string, key: keyof Usage, format: (amount: number) => string, unit?: string) => { name: string, part: number, whole: number, text: string }} */
  const share = (name, key, format, unit = "") => ({
    name,
    part: requested[key],
    whole: allocatable[key],
    text: `${format(requested[key])} of ${format(allocatable[key])}${unit}`,
  });
  return [
    share("CPU", "cpuMillis", (millis) => number(millis / 1000), " cores"),
    share("Memory", "memoryBytes", bytes),
    share("GPUs", "gpus", number),
  ].filter(({ whole }) => whole > 0);
}

/**
 * @template T
 * @param {{ rows: T[], total?: number }} list
 * @param {(row: T) => unknown} identity keeps the keyboard focus on a row when others come and go
 * @param {Column<T>[]} columns on a phone, rows are cards, and numbers follow their label or heading
 */
export function table({ rows, total = 0 }, identity, columns) {
  const head = h(
    "tr",
    null,
    columns.map(([heading, , classes]) => h("th", { class: classes, scope: "col" }, heading)),
  );
  const body = rows.map((row) =>
    h(
      "tr",
      { key: JSON.stringify(identity(row)) },
      columns.map(([heading, cell, classes, label = heading]) =>
        h("td", { class: classes, "data-label": label }, cell(row)),
      ),
    ),
  );
  return div(
    "table",
    h("table", null, h("thead", null, head), h("tbody", null, body)),
    total > rows.length && h("p", { class: "note" }, `The first ${rows.length} of ${number(total)}.`),
  );
}

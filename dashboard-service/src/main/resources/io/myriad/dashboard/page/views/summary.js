import { h } from "preact";
import { div, meter, shares, span, stacked } from "../ui/elements.js";
import { number, total } from "../ui/format.js";

/** @type {(name: string, value: Child, rest: string, bar: Child, remark?: Child) => Child} */
const tile = (name, value, rest, bar, remark) =>
  h(
    "section",
    { class: "tile", "aria-label": name },
    h("h2", null, name),
    h("p", null, h("b", null, value), " ", span("note", rest)),
    bar,
    div("note remark", remark),
  );

/** @param {Counts<string>} counts */
const listed = (counts) =>
  Object.entries(counts).map(([name, count]) => Boolean(count) && span("", `${number(count)} ${name} `));

/** @type {(name: string, tones: import("../ui/elements.js").ToneCounts, remarks: Counts<string>) => Child} */
const health = (name, tones, remarks) =>
  tile(name, number(tones.good), `of ${number(total(tones))}`, stacked(tones), listed(remarks));

/** @param {Counts<WorkloadHealth>} counts */
function workloadsTile({ DOWN = 0, FAILED = 0, DEGRADED = 0, ROLLING_OUT = 0, STARTING = 0, ...others }) {
  const busy = ROLLING_OUT + STARTING;
  return health(
    "Workloads healthy",
    { good: total(others), busy, warn: DEGRADED, bad: DOWN + FAILED },
    { unhealthy: DOWN + FAILED + DEGRADED, "in progress": busy },
  );
}

/** @param {Summary} summary */
export function tiles(summary) {
  const { nodes, pods, unhealthyPods } = summary;
  const { STARTING: starting, BLOCKED: blocked, FAILING: failing, TERMINATING: terminating } = unhealthyPods;
  const active = { good: pods.READY ?? 0, busy: starting, warn: blocked, bad: failing };
  const { NOT_READY: down = 0, ...up } = nodes;
  return div(
    "tiles",
    health("Nodes ready", { good: total(up), bad: down }, { "not ready": down, cordoned: nodes.CORDONED }),
    health("Pods ready", active, { failing, blocked, starting }),
    tile(
      "Pods pending",
      number(pods.PENDING ?? 0),
      terminating ? `· ${number(terminating)} terminating` : "",
      div("neutral", meter(pods.PENDING ?? 0, total(active))),
    ),
    workloadsTile(summary.workloads),
    down > 0 && !total(up) && tile("Capacity", "0", "cores", meter(0, 0), "excludes failed nodes"),
    shares(summary).map(({ name, part, whole, text }) =>
      tile(
        `${name} requested`,
        `${number((100 * part) / whole)}%`,
        text.slice(text.indexOf("of ")),
        meter(part, whole),
        down ? "excludes failed nodes" : span("optional", "on ready nodes"),
      ),
    ),
  );
}

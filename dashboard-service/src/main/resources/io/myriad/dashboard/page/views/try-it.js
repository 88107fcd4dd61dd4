import { h } from "preact";
import { useState } from "preact/hooks";
import { call } from "../data/api.js";
import { card, code, div, select } from "../ui/elements.js";
import { plural, shellWord } from "../ui/format.js";

/** @typedef {"fail" | "recover" | "scale"} Verb */

const ACTIONS = [
  ["not-ready", "Fail"],
  ["unreachable", "Disconnect"],
  ["recover", "Recover"],
];

/** @type {(settings: Sections["settings"], verb: Verb, fields: Record<"selector" | "kind" | "pool" | "nodes", string>) => string[]} */
function command({ local, cluster }, verb, { selector, kind, pool, nodes }) {
  if (!local) {
    const annotation = verb === "fail" ? ["--overwrite", `myriad.io/fail=${kind}`] : ["myriad.io/fail-"];
    return ["kubectl", "annotate", "nodes", ...(selector.includes("=") ? ["-l"] : []), selector, ...annotation];
  }
  const words = {
    fail: ["nodes", "fail", selector, `--kind=${kind}`],
    recover: ["nodes", "recover", selector],
    scale: ["scale", "nodes", nodes, `--pool=${pool}`],
  };
  return ["myriad", ...words[verb], ...(cluster === "myriad" ? [] : [`--name=${cluster}`])];
}

/**
 * Changes a zone or a pool, or the given node, and shows the command that does the same.
 * @param {{ cluster: Cluster, node?: string }} props
 */
export function TryIt({ cluster: { settings, choices }, node }) {
  const [kind, setKind] = useState("not-ready");
  const [chosen, setChosen] = useState("");
  const [size, setSize] = useState(/** @type {string | null} */ (null));
  const [progress, setProgress] = useState({ busy: false, text: "" });
  // A pool that was scaled to no nodes stays in the list.
  const [pools] = useState(() => new Set(["default"]));
  for (const pool of Object.keys(choices.pools)) pools.add(pool);

  const verb = kind === "recover" || kind === "scale" ? kind : "fail";
  const zones = choices.zones.map((zone) => [`topology.kubernetes.io/zone=${zone}`, zone]);
  const targets =
    verb === "scale" ? [...pools].map((pool) => [pool]) : [...zones, ["myriad.io/simulated=true", "all nodes"]];
  const target = node ?? (targets.find(([value]) => value === chosen) ?? targets[0])?.[0] ?? "";
  const fields = { selector: target, kind, pool: target, nodes: size ?? String(choices.pools[target] ?? 0) };
  /** @param {Event} event */
  const onSubmit = async (event) => {
    event.preventDefault();
    if (progress.busy) return;
    setProgress({ busy: true, text: "In progress…" });
    const { value, error = "" } = await call("POST", verb, fields);
    setProgress({
      busy: false,
      text: value
        ? `${{ fail: "Outage of", recover: "Recovered", scale: "Scaled to" }[verb]} ${plural(value.nodes, "node")}`
        : error,
    });
  };
  const onInput = (/** @type {Event} */ event) => setSize(/** @type {HTMLInputElement} */ (event.target).value);
  return card(
    "Try it",
    h("output", { class: "note" }, progress.text),
    h(
      "form",
      { class: "controls", onSubmit },
      select("Action", kind, settings.local && !node ? [...ACTIONS, ["scale", "Scale"]] : ACTIONS, setKind),
      !node && select("Target", target, targets, setChosen),
      verb === "scale" &&
        h("input", { type: "number", min: 0, required: true, "aria-label": "Size", value: fields.nodes, onInput }),
      h("button", { class: "primary", "aria-disabled": progress.busy }, "Run"),
    ),
    div(
      "command",
      command(settings, verb, fields).map((word) => [code(shellWord(word)), " "]),
    ),
  );
}

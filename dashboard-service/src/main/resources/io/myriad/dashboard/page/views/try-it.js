import { h } from "preact";
import { useState } from "preact/hooks";
import { call } from "../data/api.js";
import { Confirm } from "../ui/confirm.js";
import { card, code, div, select } from "../ui/elements.js";
import { plural, shellWord } from "../ui/format.js";

/** @typedef {"fail" | "recover" | "scale"} Verb */
/** @typedef {Record<"selector" | "kind" | "pool" | "nodes", string>} Fields */

const OUTAGES = [
  ["not-ready", "Fail"],
  ["unreachable", "Disconnect"],
];
const RECOVER = ["recover", "Recover"];
const ALL_NODES = ["myriad.io/simulated=true", "all nodes"];
const RESULTS = { fail: "Outage of", recover: "Recovered", scale: "Scaled to" };

/** @type {(settings: Settings, verb: Verb, fields: Fields) => string[]} */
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
 * The first target is the default, and is harmless: an outage has none.
 * @type {(verb: Verb, choices: Choices, pools: Set<string>) => string[][]}
 */
function targetsOf(verb, { zones, nodes }, pools) {
  if (verb === "scale") return [...pools].map((pool) => [pool]);
  const parts = [...zones.map((zone) => [`topology.kubernetes.io/zone=${zone}`, zone]), ...nodes.map((name) => [name])];
  return verb === "recover" ? [ALL_NODES, ...parts] : [["", "Choose…"], ...parts, ALL_NODES];
}

/** @type {(options: string[][], wanted: string) => string} */
const pick = (options, wanted) => (options.find(([value]) => value === wanted) ?? options[0])?.[0] ?? "";

/** Runs one action at a time, and asks first if no working node might be left. */
function useAction() {
  const [progress, setProgress] = useState({ busy: false, text: "" });
  const [question, setQuestion] = useState(/** @type {Child} */ (null));
  /** @type {(verb: Verb, lost: number) => Promise<boolean>} */
  const ask = (verb, lost) =>
    new Promise((answer) => {
      const action = verb === "scale" ? "Remove" : "Fail";
      const text = `This ${verb === "scale" ? "can leave" : "leaves"} the cluster without a working node, so that no pod is ready.`;
      setQuestion(
        h(Confirm, { title: `${action} all working nodes?`, text, verb: `${action} ${plural(lost, "node")}`, answer }),
      );
    }).finally(() => setQuestion(null));
  /** @type {(verb: Verb, fields: Fields) => Promise<string>} */
  const perform = async (verb, fields) => {
    if (verb !== "recover") {
      const { value: impact, error = "" } = await call("POST", "impact", fields);
      if (!impact) return error;
      if (impact.lost && !impact.remaining && !(await ask(verb, impact.lost))) return "Nothing was changed";
    }
    setProgress({ busy: true, text: "In progress…" });
    const { value, error = "" } = await call("POST", verb, fields);
    return value ? `${RESULTS[verb]} ${plural(value.nodes, "node")}` : error;
  };
  /** @type {(verb: Verb, fields: Fields) => Promise<void>} */
  const run = async (verb, fields) => {
    if (progress.busy) return;
    setProgress({ busy: true, text: "" });
    setProgress({ busy: false, text: await perform(verb, fields) });
  };
  return { ...progress, question, run };
}

/**
 * Changes some nodes or a pool, or the given node, and shows the command that does the same.
 * @param {{ cluster: Cluster, node?: string, failed?: boolean }} props
 */
export function TryIt({ cluster: { settings, choices }, node, failed }) {
  const [form, setForm] = useState(
    /** @type {{ kind: string, target: string, size?: string }} */ ({ kind: "", target: "" }),
  );
  const { busy, text, question, run } = useAction();
  // A pool that was scaled to no nodes stays in the list.
  const [pools] = useState(() => /** @type {Set<string>} */ (new Set()));
  for (const pool of [...Object.keys(choices.pools), "default"]) pools.add(pool);

  const forNode = failed ? [RECOVER] : OUTAGES;
  const kinds = node ? forNode : [...OUTAGES, RECOVER, ...(settings.local ? [["scale", "Scale"]] : [])];
  const kind = pick(kinds, form.kind);
  const verb = kind === "recover" || kind === "scale" ? kind : "fail";
  const targets = targetsOf(verb, choices, pools);
  const target = node ?? pick(targets, form.target);
  const fields = {
    selector: target,
    kind,
    pool: verb === "scale" ? target : "",
    nodes: form.size ?? String(choices.pools[target] ?? 0),
  };
  /** @param {Event} event */
  const onSubmit = (event) => {
    event.preventDefault();
    if (target) run(verb, fields);
  };
  /** @param {Event} event */
  const onInput = (event) => setForm({ ...form, size: /** @type {HTMLInputElement} */ (event.target).value });
  const words = command(settings, verb, { ...fields, selector: target || "NODES" });
  return card(
    node ? "Try it on this node" : "Try it",
    h("output", { class: "note" }, text),
    h(
      "form",
      { class: "controls", onSubmit },
      select("Action", kind, kinds, (chosen) => setForm({ kind: chosen, target: form.target })),
      !node && select("Target", target, targets, (chosen) => setForm({ kind, target: chosen })),
      verb === "scale" &&
        h("input", { type: "number", min: 0, required: true, "aria-label": "Size", value: fields.nodes, onInput }),
      h("button", { class: "primary", "aria-disabled": busy || !target }, "Run"),
    ),
    div(
      "command",
      words.map((word) => [code(shellWord(word)), " "]),
    ),
    question,
  );
}

// The panel for one node, workload or pod.
import { h } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { navigate } from "../data/route.js";
import { div } from "../ui/elements.js";
import { NodePanel } from "./node.js";
import { note } from "./parts.js";
import { PodPanel } from "./pod.js";
import { WorkloadPanel } from "./workload.js";

/** @param {ViewProps} props */
export function Panel({ cluster, route }) {
  const [namespace = "", kind = "", name = ""] = route.open.split("/");
  const panel = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    const opener = /** @type {HTMLElement | null} */ (document.activeElement);
    return () => opener?.focus();
  }, []);
  useLayoutEffect(() => panel.current?.focus(), [route.open]);
  const Body =
    new Map([
      ["Node", NodePanel],
      ["Pod", PodPanel],
    ]).get(kind) ?? WorkloadPanel;
  return h(
    "aside",
    { ref: panel, tabIndex: -1, "aria-label": `${kind} ${name}` },
    h(
      "header",
      null,
      div("", note(namespace ? `${kind} in ${namespace}` : kind), h("h2", null, name)),
      h("button", { onClick: () => navigate({ open: "", container: "" }) }, "Close"),
    ),
    h(Body, { key: route.open, cluster, route, object: { namespace, kind, name } }),
  );
}

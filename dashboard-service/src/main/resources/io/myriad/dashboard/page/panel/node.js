import { h } from "preact";
import { usePolled } from "../data/api.js";
import { badge, card, cause, div, meter, shares } from "../ui/elements.js";
import { TryIt } from "../views/try-it.js";
import { chips, Events, labels, note, podsCard } from "./parts.js";

/** @param {PanelProps} props */
export function NodePanel({ object, cluster }) {
  const { value, error } = usePolled("node", object);
  if (!value) return note(error);
  const requests = shares(value).map(({ name, part, whole, text }) => div("share", name, meter(part, whole), text));
  return div(
    "stack",
    card("State", badge(value.health), value.causes.map(cause), div("", requests)),
    cluster.settings.actions && value.simulated && h(TryIt, { cluster, node: object.name, failed: value.outage }),
    podsCard(value.pods, ["Namespace", ({ namespace }) => namespace, "note"]),
    h(Events, object),
    chips("Taints", value.taints),
    labels(value.labels),
  );
}

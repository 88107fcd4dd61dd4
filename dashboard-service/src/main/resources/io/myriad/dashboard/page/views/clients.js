import { card, div, empty, link, meter, span, table } from "../ui/elements.js";
import { bytes, number } from "../ui/format.js";

/** @type {[Cost, string, (amount: number) => string][]} */
const COSTS = [
  ["requestsPerSecond", "Requests/s", number],
  ["bytesPerSecond", "Bytes/s", bytes],
  ["scannedPerSecond", "Objects scanned/s", number],
  ["watches", "Watches", number],
  ["rejectedPerSecond", "Rejected/s", number],
];

/** @param {ViewProps} props */
export function Clients({ cluster, route }) {
  const order = COSTS.find(([cost]) => cost === route.sort)?.[0] ?? "requestsPerSecond";
  const rows = cluster.controlPlane.clients.toSorted((one, other) => other[order] - one[order]);
  /** @type {import("../ui/elements.js").Column<ClientCost>[]} */
  const columns = COSTS.map(([cost, name, format]) => {
    const most = Math.max(...rows.map((row) => row[cost]));
    return [
      link({ sort: cost }, cost === order ? `${name} ↓` : name, cost === order),
      (row) => div("amount", format(row[cost]), meter(row[cost], most)),
      "number",
      name,
    ];
  });
  const list = table({ rows }, ({ user, userAgent }) => [user, userAgent], [
    [
      "User and user agent",
      ({ user, userAgent }) => [div("", user || "Other clients"), div("note", userAgent)],
      "wide",
    ],
    ...columns,
  ]);
  return card(
    "Who costs what",
    span("note", "Averages over the last minute, on all API servers"),
    rows.length ? list : empty("No API server has reported its clients"),
  );
}

import { h, render } from "preact";
import { useEffect, useState } from "preact/hooks";
import { navigate, useRoute } from "./data/route.js";
import { useStream } from "./data/stream.js";
import { Panel } from "./panel/panel.js";
import { badge, code, div, empty, link, select, span } from "./ui/elements.js";
import { number } from "./ui/format.js";
import { Search } from "./ui/search.js";
import { Theme } from "./ui/surface.js";
import { Clients } from "./views/clients.js";
import { ControlPlaneView } from "./views/control-plane.js";
import { Flow } from "./views/flow.js";
import { Nodes } from "./views/nodes.js";
import { tiles } from "./views/summary.js";
import { Workloads } from "./views/workloads.js";

/** @typedef {import("./data/stream.js").Stream} Stream */

const HOME = { key: "nodes", name: "Nodes", component: Nodes, aboutPods: true };
const VIEWS = [
  HOME,
  { key: "flow", name: "Flow", component: Flow, aboutPods: true },
  { key: "workloads", name: "Workloads", component: Workloads, aboutPods: true },
  { key: "control-plane", name: "Control plane", component: ControlPlaneView, aboutPods: false },
  { key: "clients", name: "Clients", component: Clients, aboutPods: false },
];
const prefersDark = matchMedia("(prefers-color-scheme: dark)");

/** @param {string} chosen */
function useTheme(chosen) {
  const [dark, setDark] = useState(prefersDark.matches);
  useEffect(() => prefersDark.addEventListener("change", () => setDark(prefersDark.matches)), []);
  const theme = chosen === "dark" || (chosen !== "light" && dark) ? "dark" : "light";
  // Canvases read the colors in their effects, which run before those of this component.
  document.documentElement.dataset.theme = theme;
  return theme;
}

/** @param {Stream} stream */
function statusBadge({ status, data: { connection } }) {
  if (status === "signedOut") return badge("IDLE", "Signed out");
  if (status === "disconnected") return badge("DOWN", "Disconnected");
  if (connection?.problem) return badge("DEGRADED", "Stale");
  if (connection?.unread) return badge("DEGRADED", "Incomplete");
  return status === "live" && connection?.synced ? badge("READY", "Live") : badge("ROLLING_OUT", "Loading");
}

/** @param {Stream} stream */
function placeholder({ status, data: { connection } }) {
  if (status === "signedOut") {
    return empty(
      "This browser is not signed in",
      "A link works only once. To get a new one, run:",
      code("myriad dashboard"),
      ["In a container, it is in the file ", code("/tmp/link"), "."],
    );
  }
  return connection
    ? empty("Reading the cluster…", `${number(connection.loaded)} nodes and pods so far`)
    : empty("Connecting…");
}

/** @type {(route: Route, namespaces?: string[]) => Child} */
function filters({ search, namespace }, namespaces = []) {
  const options = [...new Set(["", ...namespaces, namespace])].map((name) => [name, name || "All namespaces"]);
  return div(
    "filters",
    h(Search, { search }),
    select("Namespace", namespace, options, (name) => navigate({ namespace: name })),
  );
}

function App() {
  const route = useRoute();
  const theme = useTheme(route.theme);
  const stream = useStream(route);
  const { settings, connection, summary, matches, choices } = stream.data;
  const cluster = summary && stream.status !== "signedOut" ? /** @type {Cluster} */ (stream.data) : null;
  const views = VIEWS.filter(({ key }) => key !== "clients" || settings?.actuators);
  const view = views.find(({ key }) => key === route.view) ?? HOME;
  const title = [view.name, settings?.cluster, "Myriad"].filter(Boolean).join(" · ");
  useEffect(() => {
    document.title = title;
  }, [title]);
  const offline = stream.status === "disconnected";
  const problem = offline
    ? `${stream.reason} Reconnecting…`
    : connection?.problem || matches?.problem || connection?.unread;
  const other = theme === "dark" ? "light" : "dark";
  return h(
    Theme.Provider,
    { value: theme },
    h(
      "header",
      { class: "top" },
      h("h1", null, h("img", { src: "page/icon.svg", alt: "", width: 18, height: 18 }), span("", "Myriad")),
      h(
        "nav",
        { "aria-label": "Views" },
        views.map(({ key, name }) => link({ view: key, open: "" }, name, key === view.key)),
      ),
      view.aboutPods && filters(route, choices?.namespaces),
      div("cluster", settings?.cluster, " ", span("note", connection?.version)),
      h("output", { "aria-label": "Connection" }, statusBadge(stream)),
      h("button", { class: "theme", title: `Use the ${other} theme`, onClick: () => navigate({ theme: other }, true) }),
    ),
    problem && h("p", { class: "banner", role: "alert" }, problem),
    div(
      cluster && (offline || (connection?.problem && view.aboutPods)) ? "content stale" : "content",
      h(
        "main",
        { tabIndex: 0 },
        cluster
          ? [view.aboutPods && tiles(cluster.summary), h(view.component, { cluster, route })]
          : placeholder(stream),
      ),
      cluster && route.open && h(Panel, { cluster, route }),
    ),
  );
}

addEventListener("keydown", (event) => {
  if (event.key === "Escape" && !document.querySelector("dialog[open]")) navigate({ open: "", container: "" }, true);
  if (event.key === "/" && !(event.target instanceof HTMLInputElement)) {
    event.preventDefault();
    document.getElementById("search")?.focus();
  }
});
render(h(App, null), document.body);

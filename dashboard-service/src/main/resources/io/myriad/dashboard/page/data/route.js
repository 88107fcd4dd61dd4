// The state of the view is the URL's query, so that it can be bookmarked and the Back button works.
import { useEffect, useState } from "preact/hooks";

/** @type {Route} */
const DEFAULTS = {
  view: "nodes",
  group: "zone",
  color: "state",
  search: "",
  namespace: "",
  sort: "requestsPerSecond",
  open: "",
  container: "",
  theme: "",
};

/** @returns {Route} */
const current = () => ({ ...DEFAULTS, ...Object.fromEntries(new URLSearchParams(location.search)) });

/** @param {Partial<Route>} change */
export function href(change) {
  const defaults = new Map(Object.entries(DEFAULTS));
  const entries = Object.entries({ ...current(), ...change }).filter(([key, value]) => value !== defaults.get(key));
  return entries.length ? `?${new URLSearchParams(entries)}` : location.pathname;
}

/** @param {Partial<Route>} change */
export function navigate(change, replace = false) {
  history[replace ? "replaceState" : "pushState"](null, "", href(change));
  dispatchEvent(new PopStateEvent("popstate"));
}

export function useRoute() {
  const [route, setRoute] = useState(current);
  useEffect(() => {
    const update = () => setRoute(current());
    addEventListener("popstate", update);
    return () => removeEventListener("popstate", update);
  }, []);
  return route;
}

/** @param {Route} route */
export const isFiltered = ({ search, namespace }) => search.trim() !== "" || namespace !== "";

/** @param {Reference} object */
export const opening = ({ namespace, kind, name }) => ({ open: `${namespace}/${kind}/${name}`, container: "" });

/** @param {string} name */
export const node = (name) => ({ namespace: "", kind: "Node", name });

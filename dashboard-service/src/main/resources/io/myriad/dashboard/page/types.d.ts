// The page's own types. Those of the service's JSON are in service.d.ts.

type Child = import("preact").ComponentChildren;
type Counts<K extends string> = Partial<Record<K, number>>;
/** Any object that has a panel. */
type Reference = Workload;
type Cost = Exclude<keyof ClientCost, "user" | "userAgent" | "costliest">;
type Resource = "cpu" | "memory" | "gpus" | "pods";
type MapCell = Record<Resource | "podCount" | "podCapacity", number> & {
  name: string;
  group: string;
  health: NodeHealth;
  matched: boolean;
  unhealthy: Counts<Standing>;
};

/** The sum of all updates. */
type Cluster = Required<Omit<Update, "cells" | "removed">> & { cells: Map<string, MapCell> };

/** The state of the view, which is in the URL. */
type Route = Record<
  "view" | "group" | "color" | "search" | "namespace" | "sort" | "open" | "container" | "theme",
  string
>;
type ViewProps = { cluster: Cluster; route: Route };
type PanelProps = ViewProps & { object: Reference };

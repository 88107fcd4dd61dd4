// The JSON of the service. The records of the same names in its packages cluster, controlplane and feed describe the fields.

type Child = import("preact").ComponentChildren;
type NodeHealth = "NOT_READY" | "PRESSURE" | "FAILING" | "CORDONED" | "READY";
type PodGroup = "READY" | "NOT_READY" | "PENDING" | "TERMINATING" | "SUCCEEDED" | "FAILED";
type WorkloadHealth = "DOWN" | "FAILED" | "DEGRADED" | "ROLLING_OUT" | "HEALTHY" | "COMPLETE" | "IDLE";
type Counts<K extends string> = Partial<Record<K, number>>;
type Rows<T> = { rows: T[]; total: number };
type Reference = { kind: string; namespace: string; name: string };
type Usage = { cpuMillis: number; memoryBytes: number; gpus: number; pods: number };

type Resource = "cpu" | "memory" | "gpus" | "pods";
type Cell = Record<Resource, number> & {
  name: string;
  group: string;
  health: NodeHealth;
  podCount: number;
  matched: boolean;
};
type Summary = {
  nodes: Counts<NodeHealth>;
  pods: Counts<PodGroup>;
  workloads: Counts<WorkloadHealth>;
  requested: Usage;
  allocatable: Usage;
};
type FlowPoint = {
  time: number;
  created: number;
  scheduled: number;
  running: number;
  deleted: number;
  p50: number | null;
  p99: number | null;
};
type WorkloadRow = {
  workload: Reference;
  health: WorkloadHealth;
  desired: number;
  ready: number;
  updated: number;
  message: string;
};
type PendingGroup = { workload: Reference; pods: number; cause: string };

type Raft = { term: number; committedIndex: number; appliedIndex: number; commitSeconds: number | null };
type Load = { requestsPerSecond: number | null; rejectedPerSecond: number | null; rejected: number; watches: number };
type Replica = { service: string; name: string; role: string; problem: string; raft: Raft | null; load: Load | null };
type Member = { id: string; name: string; leader: boolean; learner: boolean };
type Term = { service: string; leader: string; since: number };
type Cost = "requestsPerSecond" | "bytesPerSecond" | "scannedPerSecond" | "rejectedPerSecond" | "watches";
type ClientCost = Record<Cost, number> & { user: string; userAgent: string };
type ControlPlane = { time: number; replicas: Replica[]; members: Member[]; terms: Term[]; clients: ClientCost[] };

/** The parts of an update that replace their previous value. */
interface Sections {
  settings: { cluster: string; actuators: boolean; actions: boolean; local: boolean };
  connection: { synced: boolean; loaded: number; version: string; problem: string };
  controlPlane: ControlPlane;
  summary: Summary;
  choices: { labels: string[]; zones: string[]; pools: Record<string, number> };
  matches: { nodes: number; pods: number; problem: string };
  workloads: Rows<WorkloadRow>;
  pending: Rows<PendingGroup>;
}

/** One server-sent event. The first one with a summary completes the sections, and has all cells. */
interface Update extends Partial<Sections> {
  cells?: [string, string, NodeHealth, number, number, number, number, number, boolean][];
  removed?: string[];
  flow?: FlowPoint[];
  refusal?: string;
}

/** The sum of all updates. */
interface Cluster extends Sections {
  cells: Map<string, Cell>;
  flow: FlowPoint[];
}

type PodRow = { namespace: string; name: string; node: string; status: string; group: PodGroup; restarts: number };
type Container = {
  name: string;
  image: string;
  init: boolean;
  ready: boolean;
  restarts: number;
  state: string;
  message: string;
};
type EventRow = { time: number; type: string; reason: string; message: string; count: number };

/** The responses by route below /api. */
interface Responses {
  session: { signedIn: boolean };
  node: {
    health: NodeHealth;
    simulated: boolean;
    requested: Usage;
    allocatable: Usage;
    labels: Record<string, string>;
    taints: string[];
    pods: Rows<PodRow>;
  };
  workload: { pods: Rows<PodRow> };
  pod: { pod: PodRow; workload: Reference; message: string; labels: Record<string, string>; containers: Container[] };
  log: { text: string };
  events: { events: Rows<EventRow> };
  fail: { nodes: number };
  recover: { nodes: number };
  scale: { nodes: number };
}

/** The state of the view, which is in the URL. */
type Route = Record<"view" | "group" | "color" | "search" | "sort" | "open" | "container" | "theme", string>;
type ViewProps = { cluster: Cluster; route: Route };

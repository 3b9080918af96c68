// Types the fields of the JSON endpoints that the page reads. docs/reference/http.md describes them all.

export interface NodeReply {
  nodeId: string;
  version: string;
  timeMillis: number;
  ready: boolean;
  why: string;
  role: string;
  leader: string;
  appliedIndex: number;
  serving: boolean;
  brokers?: number;
  clusters?: string[];
  topics?: number;
  leaderAgeMillis?: number;
  lookups?: number;
  registrations?: number;
}

export interface Member {
  nodeId: string;
  remotingAddress: string;
  wantedRole: string;
  heldRole: string;
  state: string;
  version: string;
  lag: number;
  detail: string;
}

export interface NodeStatus {
  nodeId: string;
  role: string;
  term: number;
  appliedIndex: number;
  ready: boolean;
  troubles: string[];
  warnings: string[];
  controllerPort: number;
}

export interface ClusterReply {
  cluster: { clusterId: string; leaderId: string; failuresTolerated: number; members: Member[] };
  statuses: NodeStatus[];
}

export interface Source {
  answeredBy: string;
  fromLeader: boolean;
}

export type BrokerState =
  "live" | "suspect" | "fenced" | "drained" | "wiped" | "absent" | "no-master" | "down" | "starting";

export interface Broker {
  cluster: string;
  id: number;
  address: string;
  outerAddress: string;
  zone: string;
  topics: number;
  heartbeatTimeoutMillis: number;
  leaseLeftMillis: number;
  heardAgeMillis: number;
  heardBy: string;
  fenced: boolean;
  fencedSinceMillis: number;
  fenceCause: string;
  fenceReason: string;
  closedTopics: number | null;
  closedTopicNames: string[];
  noFenceReason: string;
  notes: string;
  skippedTopics: { name: string; reason: string }[];
}

export interface BrokerRow {
  name: string;
  states: BrokerState[];
  broker?: Broker;
  version?: string;
  replica?: Replica & { cluster: string };
  mask?: { sinceMillis: number; drained: boolean };
}

export interface LostBroker {
  name: string;
  id: number;
  address: string;
  sinceMillis: number;
  cluster: string;
}

export interface BrokersReply extends Source {
  total: number;
  running: number;
  counts: Record<BrokerState, number>;
  combinations: Record<string, number>;
  matches: number;
  rows: BrokerRow[];
  lost: { total: number; matches: number; rows: LostBroker[] };
}

export interface Replica {
  id: number;
  address: string;
  inSync: boolean;
  alive: boolean;
  starting: boolean;
  lagBytes: number | null;
}

export interface Group {
  name: string;
  cluster: string;
  held: boolean;
  masterId: number;
  masterEpoch: number;
  lacksMaster: boolean;
  reason: string;
  sinceMillis: number;
  replicas: Replica[];
  finding?: { kind: "no-master" | "held" | "no-successor"; detail: string; advice: string };
}

export interface GroupsReply extends Source {
  total: number;
  matches: number;
  rows: Group[];
}

export interface TopicsReply {
  index: number;
  total: number;
  matches: number;
  rows: { name: string; brokerNames: number; hasRoute: boolean; writable: boolean }[];
  hidden: number;
  system: number;
  next: string | null;
  unnamed?: number;
}

export interface UnroutedReply extends TopicsReply {
  withoutRoute: number;
  withoutMaster: number;
  closed: number;
}

export interface ItemsReply {
  index: number;
  total: number;
  matches: number;
  rows: { namespace: string; key: string; value: string }[];
}

export interface Problem {
  kind:
    | "lost"
    | "no-master"
    | "held"
    | "no-successor"
    | "avoided"
    | "old-wipe"
    | "no-topics"
    | "no-outer-address"
    | "bad-outer-address"
    | "down"
    | "fenced"
    | "starting"
    | "suspect"
    | "wiped"
    | "drained";
  name: string;
  address: string;
  sinceMillis: number;
  reason?: string;
  detail?: string;
  advice?: string;
}

export interface ProblemsReply {
  total: number;
  rows: Problem[];
}

export interface RouteEntry {
  cluster: string;
  broker: string;
  masterAddress: string;
  masterFenced: boolean;
  readQueues: number;
  writeQueues: number;
  permission: number;
}

export interface Finding {
  cause: string;
  broker: string;
  timeMillis: number;
  requester: string;
  detail: string;
  advice: string;
}

export interface ExplainReply extends Source {
  explanation: {
    topic: string;
    zone: string;
    index: number;
    hasRoute: boolean;
    writable: boolean;
    readable: boolean;
    summary: string;
    route: RouteEntry[];
    findings: Finding[];
    nearNames: string[];
    orderMark: string;
    unordered: boolean;
  };
}

export interface ClusterEvent {
  sequence: number;
  timeMillis: number;
  kind: string;
  broker: string;
  topics: string[];
  topicCount: number;
  detail: string;
  requester: string;
}

export interface EventsReply extends Source {
  page: { events: ClusterEvent[]; more: boolean };
}

export interface ClientGroup {
  host: string;
  kind: string;
  language: string;
  version: string;
  agent: string;
  proxy: string;
  staysOnHungNode: boolean;
  avoidedBrokers: string[];
  connections: number;
  nodes: string[];
}

export interface ClientsReply {
  clients: {
    groups: ClientGroup[];
    more: boolean;
    connections: number;
    unused: number;
    applications: number;
    withAgent: number;
    stayingOnHungNode: number;
    brokers: { broker: string; applications: number; avoiding: number }[];
  };
  nodes: string[];
  missing: { nodeId: string; address: string; problem: string }[];
}

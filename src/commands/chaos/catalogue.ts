import { lockFaults, lockProperties } from "./locks/catalogue.ts"

/** The faults, each with its family, its weight there, and what it does. `needs` names requests, of which the application must make one. */
export const faultKinds = {
  kill: { family: "application", weight: 5, description: "the application is killed and restarted" },
  stop: { family: "clean", weight: 3, description: "the application is shut down gracefully and restarted" },
  "second-instance": {
    family: "clean",
    weight: 3,
    needs: "group",
    description: "a second instance joins the group, and leaves again",
  },
  pause: { family: "application", weight: 2, description: "the application is paused until its session expires" },
  slow: { family: "application", weight: 2, description: "processing one record is slow" },
  fail: { family: "application", weight: 3, description: "processing one record fails once" },
  "expire-member": { family: "application", weight: 2, needs: "group", description: "the consumers' sessions expire" },
  "expire-transaction": {
    family: "cluster",
    weight: 1,
    needs: "transactions",
    description: "open transactions time out",
  },
  "lose-request": { family: "cluster", weight: 1, description: "a request is lost, and its connection closes" },
  "lose-answer": { family: "cluster", weight: 3, description: "a response is lost, and its connection closes" },
  "delay-request": { family: "cluster", weight: 1, description: "a request is delayed" },
  "delay-answer": { family: "cluster", weight: 2, description: "a response is delayed" },
  "move-leaders": { family: "cluster", weight: 2, description: "each partition gets a new leader" },
  "move-coordinators": {
    family: "cluster",
    weight: 2,
    description: "the group and transaction coordinators move to other brokers",
  },
  "crash-broker": {
    family: "cluster",
    weight: 2,
    description: "a broker crashes before its last writes are replicated, and restarts",
  },
  "restart-broker": { family: "cluster", weight: 1, description: "a broker restarts after a controlled shutdown" },
  "broker-down": { family: "cluster", weight: 2, description: "a broker crashes, and stays down" },
  "lose-disk": { family: "cluster", weight: 1, description: "a broker restarts with an empty disk" },
  "hold-followers": { family: "cluster", weight: 2, description: "followers stop replicating for a while" },
  outage: { family: "cluster", weight: 3, description: "no broker can be reached for a while" },
  compact: {
    family: "cluster",
    weight: 3,
    needs: "compaction",
    description: "the log cleaner runs on the topics with cleanup.policy=compact",
  },
  "dependency-down": {
    family: "dependency",
    weight: 4,
    needs: "proxy",
    description: "a dependency refuses connections for a while",
  },
  "dependency-drop": {
    family: "dependency",
    weight: 3,
    needs: "proxy",
    description: "a request to a dependency is lost, and its connection closes",
  },
  "dependency-lose-response": {
    family: "dependency",
    weight: 3,
    needs: "proxy",
    description: "a dependency's response is lost, and its connection closes",
  },
  "dependency-slow": {
    family: "dependency",
    weight: 2,
    needs: "proxy",
    description: "a request to a dependency is slow",
  },
  poison: {
    family: "on request",
    weight: 4,
    description: "one record always fails, and all others must still be processed",
  },
  "isolate-broker": {
    family: "on request",
    weight: 2,
    description: "a broker is partitioned from the controller, and does not learn that it lost leadership",
  },
  "unclean-election": {
    family: "on request",
    weight: 2,
    description: "a broker that lacks acknowledged records becomes their leader",
  },
} as const

export const applicationProperties = {
  "nothing-lost": { isDefault: true, description: "Each record that the application saw acknowledged is stored" },
  "at-least-once": { isDefault: true, description: "Each input is processed at least once" },
  "only-what-was-sent": { isDefault: true, description: "Each output matches a record that was sent" },
  "same-as-baseline": { isDefault: false, description: "The outputs are those of a run without faults" },
  "catches-up": { isDefault: true, description: "The application catches up once faults stop" },
  order: { isDefault: false, description: "Records with the same key stay in order, ignoring duplicates" },
  "clean-rebalance": {
    isDefault: false,
    description: "A graceful shutdown or a joining instance causes no duplicates",
  },
  "exactly-once": { isDefault: false, description: "No record is processed or written twice" },
  "commits-catch-up": { isDefault: false, description: "The committed offsets reach the end of the input" },
  "never-crashes": { isDefault: false, description: "The application never exits with an error" },
} as const

export const faultNames = Object.keys(faultKinds) as (keyof typeof faultKinds)[]
export const propertyNames = Object.keys(applicationProperties) as (keyof typeof applicationProperties)[]

const labels = [
  ["lose-answer", "lose-response"],
  ["delay-answer", "delay-response"],
] as const

/** The name of a fault in help and text reports. Both this name and the fault's id are valid input. */
export const faultLabel = <Name extends string>(name: Name) => labels.find(([id]) => id === name)?.[1] ?? name

/** The id of a fault, as in JSON and saved files. */
export const faultId = (name: keyof typeof faultKinds | (typeof labels)[number][1]) =>
  (labels.find(([, label]) => label === name)?.[0] ?? name) as keyof typeof faultKinds

export const defaultFaults = faultNames.filter((kind) => faultKinds[kind].family !== "on request")

const described = new Map(Object.entries({ ...lockFaults, ...lockProperties, ...faultKinds, ...applicationProperties }))

/** What a fault does or a property says, on Kafka or on ZooKeeper. */
export const descriptionOf = (name: string): string => described.get(name)?.description ?? name

import { lockFaults, lockProperties } from "./locks/catalogue.ts"

/** The faults, each with its family, its weight there, and what it does. `needs` names requests, of which the application must make one. */
export const faultKinds = {
  kill: { family: "application", weight: 5, says: "the application is killed and restarted" },
  stop: { family: "clean", weight: 3, says: "the application is shut down gracefully and restarted" },
  "second-instance": {
    family: "clean",
    weight: 3,
    needs: "group",
    says: "a second instance joins the group, and leaves again",
  },
  pause: { family: "application", weight: 2, says: "the application is paused until its session expires" },
  slow: { family: "application", weight: 2, says: "processing one record is slow" },
  fail: { family: "application", weight: 3, says: "processing one record fails once" },
  "expire-member": { family: "application", weight: 2, needs: "group", says: "the consumers' sessions expire" },
  "expire-transaction": { family: "cluster", weight: 1, needs: "transactions", says: "open transactions time out" },
  "lose-request": { family: "cluster", weight: 1, says: "a request is lost, and its connection closes" },
  "lose-answer": { family: "cluster", weight: 3, says: "a response is lost, and its connection closes" },
  "delay-request": { family: "cluster", weight: 1, says: "a request is delayed" },
  "delay-answer": { family: "cluster", weight: 2, says: "a response is delayed" },
  "move-leaders": { family: "cluster", weight: 2, says: "each partition gets a new leader" },
  "move-coordinators": {
    family: "cluster",
    weight: 2,
    says: "the group and transaction coordinators move to other brokers",
  },
  "crash-broker": {
    family: "cluster",
    weight: 2,
    says: "a broker crashes before its last writes are replicated, and restarts",
  },
  "restart-broker": { family: "cluster", weight: 1, says: "a broker restarts after a controlled shutdown" },
  "broker-down": { family: "cluster", weight: 2, says: "a broker crashes, and stays down" },
  "lose-disk": { family: "cluster", weight: 1, says: "a broker restarts with an empty disk" },
  "hold-followers": { family: "cluster", weight: 2, says: "followers stop replicating for a while" },
  outage: { family: "cluster", weight: 3, says: "no broker can be reached for a while" },
  compact: {
    family: "cluster",
    weight: 3,
    needs: "compaction",
    says: "the log cleaner runs on the topics with cleanup.policy=compact",
  },
  "dependency-down": {
    family: "dependency",
    weight: 4,
    needs: "proxy",
    says: "a dependency refuses connections for a while",
  },
  "dependency-drop": {
    family: "dependency",
    weight: 3,
    needs: "proxy",
    says: "a request to a dependency is lost, and its connection closes",
  },
  "dependency-lose-response": {
    family: "dependency",
    weight: 3,
    needs: "proxy",
    says: "a dependency's response is lost, and its connection closes",
  },
  "dependency-slow": { family: "dependency", weight: 2, needs: "proxy", says: "a request to a dependency is slow" },
  poison: { family: "on request", weight: 4, says: "one record always fails, and all others must still be processed" },
  "isolate-broker": {
    family: "on request",
    weight: 2,
    says: "a broker is partitioned from the controller, and does not learn that it lost leadership",
  },
  "unclean-election": {
    family: "on request",
    weight: 2,
    says: "a broker that lacks acknowledged records becomes their leader",
  },
} as const

export const applicationProperties = {
  "nothing-lost": { isDefault: true, says: "Each record that the application saw acknowledged is stored" },
  "at-least-once": { isDefault: true, says: "Each input is processed at least once" },
  "only-what-was-sent": { isDefault: true, says: "Each output matches a record that was sent" },
  "same-as-baseline": { isDefault: false, says: "The outputs are those of a run without faults" },
  "catches-up": { isDefault: true, says: "The application catches up once faults stop" },
  order: { isDefault: false, says: "Records with the same key stay in order, ignoring duplicates" },
  "clean-rebalance": { isDefault: false, says: "A graceful shutdown or a joining instance causes no duplicates" },
  "exactly-once": { isDefault: false, says: "No record is processed or written twice" },
  "commits-catch-up": { isDefault: false, says: "The committed offsets reach the end of the input" },
  "never-crashes": { isDefault: false, says: "The application never exits with an error" },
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

export const usualFaults = faultNames.filter((kind) => faultKinds[kind].family !== "on request")

const described = new Map(Object.entries({ ...lockFaults, ...lockProperties, ...faultKinds, ...applicationProperties }))

/** What a fault does or a property says, on Kafka or on ZooKeeper. */
export const descriptionOf = (name: string): string => described.get(name)?.says ?? name

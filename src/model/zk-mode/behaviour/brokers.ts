import { choice } from "../../choice.ts"

/** How brokers register in ZooKeeper, stop and start. */
export const brokersBehaviour = {
  brokerRegistration: choice(
    { exclusive: "current", removed: "older", overwrite: "wrong" },
    "What happens if a second broker starts with an id that is registered. `exclusive`: it is rejected. `removed`: it is rejected, and deletes the registration of the first broker when it stops (0.8.2.0, KAFKA-1971). `overwrite`: it takes over the id, which is wrong.",
  ),
  unknownRegistration: choice(
    { refused: "current", awaited: "unreleased" },
    "What a running broker does if it finds a registration node that its own earlier session created, but whose response was lost. `refused`: it fails to register, and keeps running unregistered. `awaited`: it registers when the node is gone. All releases do `refused`.",
  ),
  vanishedRegistration: choice(
    { failed: "current", retried: "unreleased" },
    "What a running broker does if the node that prevents its registration is gone when it reads the owner. `failed`: it throws, and keeps running unregistered, as all releases from 2.2 do. `retried`: it registers again.",
    { onlyWith: { formerRegistration: "replaced" } },
  ),
  formerRegistration: choice(
    { replaced: "current", awaited: "older", refused: "older", counted: "older" },
    "What a broker does with the node of its id that its own last session has left. `replaced`: it deletes the node and registers again. `awaited`: it waits until the node is gone (0.8). `refused`: it fails to register, and continues unregistered. `counted`: it treats the node as its registration, even if an earlier process of this broker has left it (before KAFKA-992).",
  ),
  clusterId: choice(
    { compared: "current", ignored: "older" },
    "What a broker with data does when it starts and ZooKeeper has no cluster, or another one. `compared`: it refuses to start, because its data belongs to another cluster. `ignored`: it joins with its old data (before 2.4, KAFKA-7335).",
  ),
  shutdownRequest: choice(
    { sent: "current", skipped: "wrong" },
    "Whether a broker that shuts down asks the controller to move its partitions first. `sent`: it does. `skipped`: it just stops, which is wrong: its partitions have no leader until its session ends.",
  ),
  shutdownLookup: choice(
    { metadata: "current", zooKeeper: "older" },
    "Where a broker that shuts down looks up the controller. `metadata`: in its own metadata. `zooKeeper`: in ZooKeeper, so it does not stop while it has no connection (before 3.0, KAFKA-9189).",
  ),
  refusedStart: choice(
    { restarted: "current", final: "setting" },
    "What happens to a broker that starts while the session of its earlier process still holds its id. Kafka exits. `restarted`: a supervisor starts it again until it can register. `final`: nobody does.",
  ),
  diskFailure: choice(
    { stopsReplica: "current", stopsBroker: "older" },
    "What a broker does if a disk with one of its replicas fails. `stopsReplica`: it stops using that replica, and continues with the others. `stopsBroker`: it stops (before 1.0, KIP-112).",
  ),
  interruptedLoad: choice(
    { rebuildsIndexes: "current", trustsIndexes: "older" },
    "What a broker does at its next start if it crashed while it loaded cleanly closed logs. `rebuildsIndexes`: it recovers the logs. `trustsIndexes`: it reads a timestamp of 0 from a time index, so retention deletes new records (2.3 to 2.7, KAFKA-10471).",
  ),
}

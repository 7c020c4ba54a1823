/** The faults of a run on ZooKeeper. Each `hits` one message, one instance, or the system as a whole. */
export const lockFaults = {
  "lose-request": { hits: "message", description: "a request is lost, and its connection closes" },
  "lose-response": { hits: "message", description: "a response is lost, and its connection closes" },
  "delay-request": { hits: "message", description: "a request is delayed" },
  "delay-response": { hits: "message", description: "a response is delayed" },
  disconnect: { hits: "instance", description: "a connection closes, and its session lives on" },
  silence: { hits: "instance", description: "an instance's network is silent for longer than its session timeout" },
  "short-silence": {
    hits: "instance",
    description: "an instance's network is silent for less than its session timeout",
  },
  "expire-session": { hits: "instance", description: "a session expires" },
  pause: { hits: "instance", description: "an instance is paused until its session expires" },
  kill: { hits: "instance", description: "an instance is killed and restarted" },
  stop: { hits: "instance", description: "an instance is shut down gracefully and restarted" },
  "remove-instance": { hits: "instance", description: "an instance is shut down, and not replaced" },
  "add-instance": { hits: "system", description: "one more instance starts" },
  "quorum-loss": {
    hits: "system",
    description: "a majority of the servers is down for longer than the session timeout",
  },
  "short-quorum-loss": {
    hits: "system",
    description: "a majority of the servers is down for less than the session timeout",
  },
  "crash-server": { hits: "system", description: "ZooKeeper's leader crashes, and restarts" },
  "isolate-server": { hits: "system", description: "ZooKeeper's leader is partitioned from the other servers" },
} as const

export const lockProperties = {
  "one-leader": { description: "No two instances keep leading at the same time" },
  "leads-again": { description: "Some instance leads again once faults stop" },
  "tokens-increase": { description: "A later leader has a higher fencing token" },
} as const

export const lockFaultNames = Object.keys(lockFaults) as (keyof typeof lockFaults)[]
export const lockPropertyNames = Object.keys(lockProperties) as (keyof typeof lockProperties)[]

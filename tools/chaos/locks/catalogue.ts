/* The properties that are checked on ZooKeeper. All of them are always enabled. */

export const lockProperties = {
  "one-leader": { description: "No two instances keep leading at the same time" },
  "leads-again": { description: "Some instance leads again once faults stop" },
  "tokens-increase": { description: "A later leader has a higher fencing token" },
} as const

export const lockPropertyNames = Object.keys(lockProperties) as (keyof typeof lockProperties)[]

/*
 * The properties that can be checked on Kafka. Their checks are in `judge/properties.ts`, and the evidence that enables
 * some of them is in `judge/inference.ts`.
 */

export const applicationProperties = {
  "nothing-lost": { enabled: "always", description: "Each record that the application saw acknowledged is stored" },
  "at-least-once": { enabled: "always", description: "Each input is processed at least once" },
  "only-what-was-sent": { enabled: "always", description: "Each output matches a record that was sent" },
  "same-as-baseline": { enabled: "on request", description: "The outputs are those of a run without faults" },
  "catches-up": { enabled: "always", description: "The application catches up once faults stop" },
  order: { enabled: "by evidence", description: "Records with the same key stay in order, ignoring duplicates" },
  "clean-rebalance": {
    enabled: "on request",
    description: "A graceful shutdown or a joining instance causes no duplicates",
  },
  "exactly-once": { enabled: "by evidence", description: "No record is processed or written twice" },
  "commits-catch-up": { enabled: "by evidence", description: "The committed offsets reach the end of the input" },
  "never-crashes": {
    enabled: "on request",
    description: "The application never exits with an error, unless Quorate is stopping it",
  },
} as const

export const propertyNames = Object.keys(applicationProperties) as (keyof typeof applicationProperties)[]

/* The properties that can be checked on Kafka. Their checks are in `judge/properties.ts`. */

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
  "never-crashes": {
    isDefault: false,
    description: "The application never exits with an error, unless Quorate is stopping it",
  },
} as const

export const propertyNames = Object.keys(applicationProperties) as (keyof typeof applicationProperties)[]

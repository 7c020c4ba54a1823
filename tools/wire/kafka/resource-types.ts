/** The values of Kafka's `ConfigResource.Type` that Quorate's clients send in requests about settings. */
export const resourceTypes = { topic: 2, broker: 4 } as const

import { convention, defineRules, guarantee } from "./rule.ts"

/** The rules of every system. */
export const protocolRules = defineRules({
  "requests-are-answered": guarantee(
    "Each request in a version that the server offers gets one response in time, in the format of that version",
    "Kafka protocol guide, Network and Compatibility; ZooKeeper's zookeeper.jute",
  ),
})

/** This rule needs a client that counts the bytes of a response that it has not read. */
export const surplusRules = defineRules({
  "answers-end-with-their-last-field": convention(
    "A response has no bytes after its last field. Clients ignore such bytes",
    "Kafka's AbstractResponse.parseResponse",
  ),
})

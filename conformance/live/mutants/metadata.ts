import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import { apis } from "../../../tools/wire/kafka/messages.ts"
import { editResponse, type ServerMutant } from "../server-mutant.ts"
import { metadataPartitions, swapError } from "./log-hooks.ts"

/** The client connects, and waits for a topic, in newer versions. So these servers get that far. */
const isOld = (version: number): boolean => version < 8

export const metadataMutants: readonly ServerMutant[] = [
  {
    rule: "any-broker-describes-the-topic",
    wrong: "lists only the first partition in old versions",
    hooks: () => ({
      Metadata: editResponse(({ topics }, { version }) => {
        if (isOld(version)) for (const { partitions } of topics) partitions.splice(1)
      }),
    }),
  },
  {
    rule: "any-broker-lists-all-brokers",
    wrong: "lists no brokers in old versions",
    hooks: () => ({ Metadata: editResponse(({ brokers }, { version }) => isOld(version) && brokers.splice(0)) }),
  },
  {
    rule: "brokers-name-the-same-leaders",
    wrong: "names another leader in each answer of an old version",
    hooks: () => {
      let answers = 0
      return {
        Metadata: editResponse((response, { version }) => {
          answers += 1
          const id = answers
          if (isOld(version))
            for (const part of metadataPartitions(response))
              Object.assign(part, { leaderId: id, isrNodes: [id], replicaNodes: [id] })
        }),
      }
    },
  },
  {
    rule: "leaders-are-in-sync-replicas",
    wrong: "does not fill in the ISR",
    hooks: () => ({
      Metadata: editResponse((response) => metadataPartitions(response).map(({ isrNodes }) => isrNodes.splice(0))),
    }),
  },
  {
    rule: "missing-topics-are-unknown",
    wrong: "describes a missing topic as one without partitions",
    hooks: () => ({ Metadata: swapError("UNKNOWN_TOPIC_OR_PARTITION", "NONE") }),
  },
  {
    rule: "api-versions-agree",
    wrong: "has a table of its own for old versions of ApiVersions",
    hooks: () => ({
      ApiVersions: editResponse((response, { version }) => {
        if (version < 3) response.apiKeys = response.apiKeys.filter(({ apiKey }) => apiKey !== apis.DeleteRecords.key)
      }),
    }),
  },
  {
    rule: "unknown-versions-are-unsupported",
    wrong: "calls an unknown version an invalid request",
    hooks: () => ({
      ApiVersions: async ({ version, forward }) =>
        version > apis.ApiVersions.versions[1] ? { errorCode: errorCode("INVALID_REQUEST") } : forward(),
    }),
  },
]

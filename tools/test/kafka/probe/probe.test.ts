import { expect, test } from "vitest"
import { fakeBroker } from "../../../../test/helpers/serve/fake-broker.ts"
import { errorCode } from "../../../wire/kafka/errors.ts"
import { testServer } from "../../test-server.ts"

test("a broker that cannot delete topics gets none, and a missing coordinator is blamed on its setting at once", async () => {
  const { url, received } = await fakeBroker({
    Metadata: () => ({ brokers: [{ nodeId: 1, host: "127.0.0.1", port: 1 }] }),
    DescribeConfigs: () => ({ results: [{ configs: [{ name: "offsets.topic.replication.factor", value: "3" }] }] }),
    CreateTopics: ({ request }) => ({ topics: request.topics }),
    DeleteTopics: () => ({ responses: [{ errorCode: errorCode("TOPIC_DELETION_DISABLED") }] }),
    FindCoordinator: () => ({ coordinators: [{ errorCode: errorCode("COORDINATOR_NOT_AVAILABLE") }] }),
    OffsetCommit: () => undefined,
    OffsetFetch: () => undefined,
  })
  const { verdict, features } = await testServer(url, { features: ["topics", "committed-offsets"] })
  const reasonOf = (name: string) => features.find((one) => one.name === name)?.reason
  expect(verdict).toBe("unreached")
  expect(reasonOf("topics")).toContain("delete.topic.enable=false")
  expect(reasonOf("committed-offsets")).toContain("offsets.topic.replication.factor=3")
  expect(received.filter(({ api, request }) => api === "CreateTopics" && !request.validateOnly)).toEqual([])
  expect(received.filter(({ api }) => api === "FindCoordinator")).toHaveLength(1)
})

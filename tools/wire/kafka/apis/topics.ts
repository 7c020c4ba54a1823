import { type ApiDefinitions, array, bool, int8, int16, int32, string, structs, uuid } from "../fields.ts"
import { error, text, timeoutMs } from "./common.ts"

/** Requests that create, extend and delete topics. */
export const topicApis = {
  CreateTopics: {
    key: 19,
    versions: [0, 7],
    flexibleSince: 5,
    request: {
      topics: structs({
        name: string,
        numPartitions: int32,
        replicationFactor: int16,
        assignments: structs({ partitionIndex: int32, brokerIds: array(int32) }),
        configs: structs({ name: string, value: text }),
      }),
      timeoutMs,
      validateOnly: bool.since(1),
    },
    response: {
      throttleTimeMs: int32.since(2),
      topics: structs({
        name: string,
        topicId: uuid.since(7),
        errorCode: int16,
        errorMessage: text.since(1),
        numPartitions: int32.since(5).or(-1),
        replicationFactor: int16.since(5).or(-1),
        configs: structs({ name: string, value: text, readOnly: bool, configSource: int8.or(-1), isSensitive: bool })
          .nullable()
          .since(5),
      }),
    },
  },
  CreatePartitions: {
    key: 37,
    versions: [0, 3],
    flexibleSince: 2,
    request: {
      topics: structs({ name: string, count: int32, assignments: structs({ brokerIds: array(int32) }).nullable() }),
      timeoutMs,
      validateOnly: bool,
    },
    response: { throttleTimeMs: int32, results: structs({ name: string, ...error }) },
  },
  DeleteTopics: {
    key: 20,
    versions: [0, 6],
    flexibleSince: 4,
    request: { topics: structs({ name: text, topicId: uuid }).since(6), topicNames: array(string).until(5), timeoutMs },
    response: {
      throttleTimeMs: int32.since(1),
      responses: structs({ name: text, topicId: uuid.since(6), errorCode: int16, errorMessage: text.since(5) }),
    },
  },
} as const satisfies ApiDefinitions

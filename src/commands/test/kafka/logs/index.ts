import type { LogOperations } from "../../../../oracle/strict/kafka/operations/logs.ts"
import type { TopicOperations } from "../../../../oracle/strict/kafka/operations/topics.ts"
import type { Calls } from "../calls.ts"
import type { Link } from "../link.ts"
import { fetchCalls } from "./fetch.ts"
import { sessionCalls, waitingCalls } from "./following.ts"
import { metadataCalls } from "./metadata.ts"
import { offsetCalls } from "./offsets.ts"
import { produceCalls } from "./produce.ts"
import { topicCalls } from "./topics.ts"

/** The requests about topics and their logs. */
export const logCalls = (link: Link): Calls<keyof LogOperations | keyof TopicOperations> => ({
  ...topicCalls(link),
  ...metadataCalls(link),
  ...produceCalls(link),
  ...fetchCalls(link),
  ...waitingCalls(link),
  ...sessionCalls(link),
  ...offsetCalls(link),
})

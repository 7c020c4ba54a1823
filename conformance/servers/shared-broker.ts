import type { TestProject } from "vitest/node"
import type { Address } from "../../tools/wire/dial.ts"
import { parseUrl } from "../../tools/wire/url.ts"
import { startHealthyKafka } from "../live/healthy-kafka.ts"
import { archiveClasses } from "./class-archives.ts"

declare module "vitest" {
  interface ProvidedContext {
    /** A real broker of Kafka 4.4.0. A test may share it if it changes no setting, and deletes its topics. */
    sharedBroker: Address
  }
}

/** Vitest calls this before a suite, whose tests get the broker from `inject("sharedBroker")`. */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
  await archiveClasses("kafka-4.4.0")
  const cluster = await startHealthyKafka("kafka-4.4.0", 1)
  project.provide("sharedBroker", parseUrl(cluster.url).addresses[0] as Address)
  return () => cluster.close()
}

import { waitFor } from "../../tools/real-servers/waiting.ts"
import type { QuorumFixture } from "./quorum-fixture.ts"

const clientMetrics = 16
const setting = { name: "interval.ms", configOperation: 0, value: "12345" }

/** Writes named records to the metadata log. Each is a subscription for client metrics, because that needs no broker. */
export class MetadataWrites {
  readonly #quorum: QuorumFixture

  constructor(quorum: QuorumFixture) {
    this.#quorum = quorum
  }

  /** Sends one request with a record for each name, and returns whether it was acknowledged. */
  async send(controller: number, names: readonly string[], timeout = 5000): Promise<boolean> {
    const resources = names.map((resourceName) => ({ resourceType: clientMetrics, resourceName, configs: [setting] }))
    const request = { resources, validateOnly: false }
    const response = await this.#quorum.cluster.ask(controller, "IncrementalAlterConfigs", request, { timeout })
    return response?.responses.every(({ errorCode }) => errorCode === 0) ?? false
  }

  /** Repeats a write until the leader among these controllers acknowledges it, and returns that leader. */
  commit(names: readonly string[], among?: readonly number[]): Promise<number> {
    return waitFor(`an acknowledgement of ${names[0]}`, async () => {
      const leader = (await this.#quorum.view.leader(among))?.leaderId
      return leader !== undefined && (await this.send(leader, names)) && leader
    })
  }

  /** Whether a controller has applied a write. Undefined if it does not respond. */
  async has(controller: number, resourceName: string): Promise<boolean | undefined> {
    const resources = [{ resourceType: clientMetrics, resourceName, configurationKeys: [setting.name] }]
    const result = (await this.#quorum.cluster.ask(controller, "DescribeConfigs", { resources }))?.results[0]
    return result && result.configs[0]?.value === setting.value
  }
}

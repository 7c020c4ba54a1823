import { isDeepStrictEqual } from "node:util"
import { expect, test } from "vitest"
import { generateVectors } from "../tools/vectors/index.ts"
import type { RequestVector, TestVector } from "../tools/vectors/vector.ts"
import { startKafkaTarget } from "./kafka/vectors.ts"
import { startZooKeeperTarget } from "./zookeeper/vectors.ts"

const isAllowed = ({ allowed }: RequestVector, answer: Readonly<Record<string, unknown>>): boolean =>
  allowed.some((one) => Object.entries(one).every(([name, value]) => isDeepStrictEqual(answer[name], value)))

/** Sends generated test vectors to a real cluster. */
export function testVectors(system: "kafka" | "zookeeper"): void {
  const start = system === "kafka" ? startKafkaTarget : startZooKeeperTarget

  test("a real cluster gives only answers that the vectors allow", async () => {
    const target = await start()
    try {
      const vectors = [...generateVectors(system, { seed: 3, steps: 60 })].slice(1) as unknown as readonly TestVector[]
      for (const vector of vectors) {
        if ("allowed" in vector) {
          const answer = await target.send(vector)
          expect(isAllowed(vector, answer), JSON.stringify({ vector, answer })).toBe(true)
        } else await target.restart(vector.of)
      }
    } finally {
      await target.close()
    }
  })
}

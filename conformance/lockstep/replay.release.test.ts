import { join } from "node:path"
import { test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { quorateLive, toyRoot } from "../../test/helpers/toy-io.ts"

const quorate = (...words: readonly string[]) => quorateLive(packageRoot, words, {}, systems)

test.concurrent.for([
  { mode: "kraft", option: "--controllers" },
  { mode: "zookeeper", option: "--zookeeper" },
])(
  "the story of an unclean election loses the record on real servers, with $mode",
  async ({ mode, option }, { expect }) => {
    const folder = join(toyRoot(), mode)
    const cluster = ["--brokers", "2", "--replication", "2", "--min-isr", "1", option, "1", "--unclean"]
    await quorate("survive", ...cluster, "--trace-dir", folder)
    const { code, out, err } = await quorate(
      "replay",
      join(folder, "acknowledged-records-survive.yaml"),
      "--real",
      "--json",
    )
    expect(JSON.parse(out), err).toMatchObject({
      verdict: "violated",
      outcome: "reproduced",
      says: expect.stringContaining("Kafka acknowledged record 1 with acks=all"),
      cluster: { mode },
    })
    expect(code).toBe(1)
  },
)

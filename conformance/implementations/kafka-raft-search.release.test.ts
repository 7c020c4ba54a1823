import { readdirSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { buildAdapter, exampleFolder, javaCommand } from "../../examples/kafka-raft/build.ts"
import { quorateLive, toyRoot } from "../../test/helpers/toy-io.ts"

const folder = join(exampleFolder, "known")
const root = toyRoot()

async function check(...options: string[]) {
  const { out, err } = await quorateLive(root, [
    "test",
    "--adapter",
    "--json",
    ...options,
    "--",
    ...javaCommand(buildAdapter()),
  ])
  expect(out, err).not.toBe("")
  return JSON.parse(out)
}

test.each(["8701", "8702", "8703"])("with seed %s, a check finds skipped-voters among the other bugs", async (seed) => {
  const others = readdirSync(folder).filter((name) => !/^skipped-voters(-loss)?\.json$/.test(name))
  const known = others.flatMap((name) => ["--known", join(folder, name)])
  const {
    violations: [difference],
  } = await check(...known, "--seed", seed, "--shrink-runs", "200")
  expect(difference).toMatchObject({ rule: "voters-agree", detail: expect.stringContaining("still has the voters") })
  // The other bugs that violate this rule need a snapshot.
  expect(difference.run.events).not.toContainEqual(expect.objectContaining({ op: "snapshot" }))
})

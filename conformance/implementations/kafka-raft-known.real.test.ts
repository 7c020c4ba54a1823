import { readdirSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { buildAdapter, exampleFolder, javaCommand } from "../../examples/kafka-raft/build.ts"
import { quorateLive, toyRoot } from "../../test/helpers/toy-io.ts"

const folder = join(exampleFolder, "known")

/** The rule and the message of each saved run. */
const failures: Readonly<Record<string, readonly [string, string]>> = {
  "defeated-candidate-vote": ["no-node-fails", "unexpected invalid request error"],
  "defeated-candidate": ["no-node-fails", "must be in the set of voters"],
  "forgotten-voters": ["voters-agree", "still has no voters"],
  "late-acknowledgement": ["no-node-fails", "Unexpected acknowledgement from non-voter"],
  "removed-controller-follower": ["majority-acknowledges-writes", "Node 3 was to be removed and does not list itself"],
  "removed-controller-snapshot": ["majority-acknowledges-writes", "Node 1 was to be removed and does not list itself"],
  "removed-controller": ["majority-acknowledges-writes", "Node 1 was to be removed and does not list itself"],
  "skipped-voters-loss": ["leader-has-committed-entries", "Node 1 leads in epoch 3 without entry 7"],
  "skipped-voters-power-loss": ["voters-agree", "still has the voters [1,2,3,4,5]"],
  "skipped-voters-refusal": ["voter-changes-finish", "has failed to add voter 5"],
  "skipped-voters-snapshot": ["voters-agree", "still has the voters [1,3,4]"],
  "skipped-voters-truncation": ["leader-has-committed-entries", "Node 5 leads in epoch 6 without entry 13"],
  "skipped-voters-two-leaders": ["one-leader-per-epoch", "both lead in epoch 9"],
  "skipped-voters-version": ["no-node-fails", "not expected when the kraft.version is 0"],
  "skipped-voters": ["voters-agree", "still has the voters [1,2,3]"],
  "unattached-fetch-vote": ["no-node-fails", "UnattachedState(epoch=4, leaderId=OptionalInt[2], votedKey=Optional["],
  "unattached-fetch": ["no-node-fails", "Expected to be Follower"],
  "unaware-voter-removal": ["majority-acknowledges-writes", "Node 6 was to be removed and does not list itself"],
  "unaware-voter-snapshot": ["majority-acknowledges-writes", "Node 4 does not know that it is a voter"],
  "unaware-voter": ["majority-acknowledges-writes", "Node 4 does not know that it is a voter"],
  "unknown-endpoints-fetch": ["no-node-fails", "receive of FetchResponse from 2 at node 4"],
  "unknown-endpoints": ["no-node-fails", "Unknown leader endpoints"],
}

async function check(...options: string[]) {
  const { out, err } = await quorateLive(toyRoot(), [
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

test("each saved run shows its bug in Kafka, and a check goes on past them", async () => {
  const { verdict, known, seen } = await check("--known", folder, "--seed", "2", "--runs", "60")
  expect(readdirSync(folder)).toHaveLength(Object.keys(failures).length)
  for (const [name, [rule, text]] of Object.entries(failures))
    expect(known).toContainEqual(
      expect.objectContaining({ file: join(folder, `${name}.json`), rule, detail: expect.stringContaining(text) }),
    )
  expect(verdict).toBe("passed")
  const file = join(folder, "late-acknowledgement.json")
  expect(known).toContainEqual(expect.objectContaining({ file, runs: 6, cutShort: 0 }))
  expect(seen.voterChanges).toBeGreaterThan(0)
})

test.each([
  ["loss", "acknowledged-writes-survive", "was acknowledged before write"],
  ["truncation", "no-node-fails", "below the current high watermark"],
])("a leader without a committed entry goes on to a %s", async (name, rule, text) => {
  const skips = ["--skip-rule", "leader-has-committed-entries", "--skip-rule", "committed-logs-agree"]
  const { violations } = await check(...skips, "--replay", join(folder, `skipped-voters-${name}.json`))
  expect(violations).toMatchObject([{ rule, detail: expect.stringContaining(text) }])
})

import { expect, test } from "vitest"
import { record } from "../record.ts"
import { zooKeeperAlone } from "./subject.ts"

test("a tape of ZooKeeper shows that the server with the last write leads, and that nobody serves without a quorum", async () => {
  const on = (is: "kill" | "start", id: number) => ({ server: { is, id } })
  const write = (record: number) => ({ write: { at: 1, record } })
  const moves = () => [on("start", 1), on("start", 2), write(1), on("kill", 2), write(2), on("start", 3)]
  const { rounds } = await record(zooKeeperAlone, { cluster: { release: "zookeeper-3.9.4", servers: 3 }, moves })
  expect(rounds.flatMap(({ answer }) => answer ?? [])).toEqual(["Ok", "NotServing"])
  expect(rounds.map(({ serving }) => Object.keys(serving).join())).toEqual(["", "1,2", "1,2", "", "", "1,3"])
  expect(rounds.at(-1)?.serving).toMatchObject({
    1: { role: "leader", records: [1] },
    3: { role: "follower", records: [1] },
  })
})

import { expect } from "vitest"
import { posixTest } from "../../../test/helpers/posix.ts"
import { inject } from "./fault.ts"
import { shellFault } from "./shell-fault.ts"

const never = 600_000

const errorOf = async (command: string, host = "localhost"): Promise<string | undefined> =>
  (await inject(shellFault(command), { round: 2, leader: { id: 3, host, port: 9092 } }, never))?.message

posixTest("a command gets the round and the leader as text in its environment", async () => {
  const command = 'echo "$QUORATE_ROUND $QUORATE_LEADER_ID $QUORATE_LEADER_HOST:$QUORATE_LEADER_PORT"; exit 7'
  expect(await errorOf(command, "$(echo a)")).toBe(
    "the fault failed in round 2: the command exited with code 7\n  2 3 $(echo a):9092",
  )
})

posixTest("a server that a command leaves running does not block us, and is in another process group", async () => {
  const message = await errorOf(`sleep 600 & echo $! $$ $(ps -o pgid= -p $!); exit 1`)
  const [server = 0, shell, group] = (message?.split("\n")[1] ?? "").trim().split(" ").map(Number)
  expect(server).toBeGreaterThan(0)
  expect(process.kill(server)).toBe(true)
  expect(group).toBe(shell)
})

posixTest("a command that succeeds is no error, whatever it prints", async () => {
  expect(await errorOf("echo out; echo error >&2")).toBeUndefined()
})

posixTest("a command that hangs is ended, and the error names the limit", async () => {
  const error = await inject(shellFault("exec sleep 600"), { round: 1 }, 100)
  expect(error?.message).toContain("round 1: it did not end within 0.1 s")
})

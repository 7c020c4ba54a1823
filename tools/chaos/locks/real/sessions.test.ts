import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { JuteWriter } from "../../../wire/zookeeper/jute.ts"
import { opcodes } from "../../../wire/zookeeper/operations.ts"
import { RealSessions } from "./sessions.ts"
import { TransactionLogs } from "./transaction-logs.ts"

function encodeEntry(zxid: number, session: number, type: number, body = new JuteWriter()): Buffer {
  const transaction = new JuteWriter().long(session).int(0).long(zxid).long(0).int(type).bytes(body.done())
  return new JuteWriter().long(0).buffer(transaction.done()).number("int8", 0x42).done()
}

test("a change counts once a majority has logged all of it, and only once", () => {
  const root = mkdtempSync(join(tmpdir(), "quorate-transactions-"))
  onTestFinished(() => rmSync(root, { recursive: true }))
  function writeLog(server: string, ...entries: Buffer[]): void {
    const folder = join(root, server, "version-2")
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, "log.1"), Buffer.concat([Buffer.alloc(16), ...entries, Buffer.alloc(100)]))
  }
  const sessions = new RealSessions(new TransactionLogs(["a", "b", "c"].map((one) => join(root, one))), () => {})
  for (const id of [1, 2])
    sessions.attach({ session: `0x${id}`, listener: `instance ${id}`, server: 1, timeoutMs: 4000, isOpen: () => true })
  const creation = encodeEntry(1, 1, opcodes.create, new JuteWriter().text("/lock").buffer(null).int(0).bool(true))
  const deletion = encodeEntry(2, 2, opcodes.delete, new JuteWriter().text("/lock"))

  writeLog("a", creation, deletion, encodeEntry(3, 1, opcodes.closeSession))
  writeLog("b", creation, deletion.subarray(0, -3))
  expect(sessions.read()["0x1"]?.ephemerals).toEqual(["/lock"])

  writeLog("b", creation, deletion)
  expect(sessions.read()["0x1"]?.ephemerals).toEqual([])
  expect(sessions.findDeleter("/lock")).toBe("instance 2")

  writeLog("c", creation)
  expect(sessions.read()["0x1"]?.ephemerals).toEqual([])
})

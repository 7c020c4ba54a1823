import { expect, test } from "vitest"
import { claims, type Line, lockEvents, releases, sends } from "../../../test/helpers/chaos/lock-events.ts"
import { lockFixes, suggestLockFix } from "./fixes.ts"

const removal: Line[] = [[1, "fault", { fault: { kind: "remove-instance" }, lanes: ["A"] }]]
const looks = (at: number): Line[] => sends("B", at, "exists", { path: "/A", error: "NoNode" })

function adviseOnStall(parts: Line[][], ready?: RegExp): string | undefined {
  const events = lockEvents(claims("A", 0), releases("A", 2), ...parts)
  return suggestLockFix({ property: "leads-again", message: "", mustRepeat: true }, events, {
    application: ["app"],
    ready,
  })
}

test("a stall after a removal names --ready, unless it was passed", () => {
  expect(adviseOnStall([removal])).toContain("--ready")
  expect(adviseOnStall([removal, looks(3)])).toMatch(/On NoNode.*--ready/)
  expect(adviseOnStall([removal], /in sync/)).toBeUndefined()
})

test("an instance that polls is not told to check the lock again", () => {
  expect(adviseOnStall([looks(3)])).toBe(lockFixes["missed-deletion"])
  expect(adviseOnStall([looks(3), looks(4)])).toBeUndefined()
})

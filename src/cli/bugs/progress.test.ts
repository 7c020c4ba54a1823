import { expect, test } from "vitest"
import { fileIn, quorate } from "../../../test/helpers/toy-io.ts"
import { entry, rootWith } from "../../../test/helpers/toys/toy-bugs.ts"

const newRoot = (): string => rootWith({ "LAMP-1": entry("LAMP-1", "") })

/** A clock on which everything takes a minute. */
function newSlowClock(): () => number {
  let seconds = 0
  return () => {
    seconds += 60
    return seconds
  }
}

test("the entry and its recorded result come before the first search, and progress before the new result", () => {
  const lines: string[] = []
  const print = (line: string): void => void lines.push(line)
  expect(quorate(newRoot(), ["bugs", "LAMP-1"], { isTerminal: true, out: print, status: print }).code).toBe(0)
  const [before, after] = lines.join("\n").split("… LAMP-1 with the bug: 0 states")
  expect(before).toMatch(
    /^LAMP-1: It stays dark.*Somebody mends it.*Recorded result: violates it-shines-again in 1 step/s,
  )
  expect(after).toMatch(/… LAMP-1 with the fix.*… LAMP-1 in random runs.*✓ With repair=off/s)
})

test.each([
  [[], "with the bug"],
  [["--matrix"], "under kafka-1.0"],
])("a log gets progress on stderr, beside the JSON: %j", (flags, title) => {
  const { code, out, err } = quorate(newRoot(), ["bugs", "LAMP-1", "--json", ...flags], { now: newSlowClock() })
  expect([code, JSON.parse(out).bugs.length]).toEqual([0, 1])
  expect(err).toMatch(new RegExp(`^… LAMP-1 ${title}: [1-9]\\d* state`, "m"))
})

test("a quick search leaves no progress in a log", () => {
  expect(quorate(newRoot(), ["bugs", "LAMP-1"]).err).toBe("")
})

test("a bug without a recorded result is searched all the same", () => {
  const root = newRoot()
  fileIn(root, "spec/bugs/recorded.json", "[]")
  expect(quorate(root, ["bugs", "LAMP-1"])).toMatchObject({ code: 0, out: expect.not.stringContaining("Recorded") })
})

test("a search that is stopped claims no result", () => {
  let isStopped = false
  const status = (): void => {
    isStopped = true
  }
  const { code, out } = quorate(newRoot(), ["bugs", "LAMP-1"], {
    isTerminal: true,
    status,
    isInterrupted: () => isStopped,
  })
  expect(code).toBe(130)
  expect(out).toMatch(
    /Ctrl-C stops the search\.\s+Stopped before all searches had ended, so the result is not confirmed$/,
  )
})

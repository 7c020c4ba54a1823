import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import type { Io } from "../../../src/cli/io.ts"
import { chaosReportOf } from "../../../test/helpers/chaos/reports.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import type { FaultKind, ShrunkFailure } from "../types.ts"
import { parseChaosRequest } from "./request.ts"
import { writeResults } from "./results.ts"
import { readSaved } from "./saved.ts"

const failureBy = (kind: FaultKind): ShrunkFailure => ({
  ...{ property: "at-least-once", says: `lost by ${kind}`, timeline: [], output: [] },
  ...{ plan: [{ kind, at: "record", count: 1 }], shrunkFrom: 1, reruns: 4, repeats: 4, foundAfter: 1 },
  cause: { kind: "within-guarantee" },
  chart: { seconds: 1, lanes: [], entries: [], log: [] },
})
const report = chaosReportOf([failureBy("kill"), failureBy("fail")], { checks: { "at-least-once": 2 } })

test.each([false, true])("each failure is saved, and has a replay command and a test case (JSON: %s)", (json) => {
  const save = temporaryFile("found.json", "")
  const junit = temporaryFile("junit.xml", "")
  const second = save.replace(".json", "-2.json")
  const request = parseChaosRequest(["app"], { input: ["a"], env: ["B={brokers}"], save, junit, json }, expect.fail)
  const lines: string[] = []
  const io: Partial<Io> = { out: (line) => lines.push(line), program: "quorate", width: 120 }
  writeResults(report, request, io as Io)
  expect([save, second].map((file) => readSaved(file).plan?.[0]?.kind)).toEqual(["kill", "fail"])
  expect(lines.join()).toContain(`quorate chaos --replay ${second} --env 'B={brokers}' -- app`)
  expect(lines.join()).not.toContain('"chart"')
  expect(readFileSync(junit, "utf8")).toMatch(/failures="2".*lost by kill.*lost by fail.*found-2/s)
})

test("an undecided plan is saved, and its replay gets the same faults", () => {
  const save = temporaryFile("found.json", "")
  const plan = [{ kind: "kill", at: "Produce", count: 2, quickRestart: true }] as const
  const undecided = chaosReportOf([], {
    doubts: [{ kind: "slow", says: "a stall" }],
    suspects: [{ reason: "a stall", plan }],
  })
  const lines: string[] = []
  const io: Partial<Io> = { out: (line) => lines.push(line), program: "quorate", width: 120 }
  writeResults(undecided, parseChaosRequest(["app"], { input: ["a"], save }, expect.fail), io as Io)
  expect(lines.join()).toContain(`Run an undecided plan again: quorate chaos --replay ${save} -- app`)
  expect(parseChaosRequest(["app"], { replay: save }, expect.fail).options.plan).toEqual(plan)
})

test("a bug report masks the secrets that were typed", () => {
  const markdown = temporaryFile("bug.md", "")
  const env = ["DB_PASSWORD=made-up-1", "DB_PASSWORD=it's made-up-2"]
  const flags = { input: ["a"], env, real: true, markdown, save: temporaryFile("found.json", "") }
  const request = parseChaosRequest(["app", "--api-key", "made-up-3", "--token", "xyz"], flags, expect.fail)
  const failure = { ...failureBy("kill"), confirmation: { clients: [], requests: [] } }
  const servers = { release: "kafka-4.4.0", count: 1, settings: { "ssl.key.password": "made-up-3" } }
  const io: Partial<Io> = { out() {}, program: "quorate", width: 120 }
  writeResults(chaosReportOf([failure], { servers }), request, io as Io)
  const text = readFileSync(markdown, "utf8")
  expect(text).toMatch(/DB_PASSWORD="\$DB_PASSWORD".* app --api-key "\$API_KEY"/)
  expect(text).not.toMatch(/made-up|xyz/)
})

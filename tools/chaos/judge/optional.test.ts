import { describe, expect, test } from "vitest"
import {
  after,
  type ChaosTestStep,
  committed,
  consumed,
  crashed,
  ended,
  event,
  exited,
  fault,
  fetched,
  inputs,
  outputs,
  refused,
  runOf,
  runStateAfter,
  specOf,
  started,
  verdictText,
} from "../../../test/helpers/chaos/chaos-events.ts"
import type { ApplicationProperty } from "../types.ts"
import { chooseCommitWait } from "./commits.ts"
import { observeOptionalProperties } from "./optional.ts"

const whole = [consumed("a b"), outputs("a b")]
const plain = specOf({}, whole)
const kill = fault("kill")
const uncommitted = [inputs("a b"), fetched(0, 2), committed(1), fault("expire-member"), outputs("a b")]
const rejected = refused("OffsetCommit", "UNKNOWN_MEMBER_ID")
const waited = [ended("caught-up"), event("commitWait", { seconds: 6 })]
const restarted = [event("start", { instance: "instance 2" }), exited({ instance: "instance 2", error: "exit code 1" })]

function observe(property: ApplicationProperty, steps: ChaosTestStep, spec = plain): readonly string[] {
  return observeOptionalProperties(runOf(spec, steps))
    .filter((one) => one.property === property)
    .map(({ outcome, after: faults }) => `${outcome} ${faults.join()}`.trim())
}

test.each<[title: string, ApplicationProperty, ChaosTestStep, string[]]>([
  ["a crash", "never-crashes", [whole, kill, fault("outage"), crashed, fault("pause")], ["violated outage"]],
  ["a crash before any fault", "never-crashes", [crashed, whole, kill], ["violated"]],
  ["an exit after fail", "never-crashes", [whole, fault("fail"), crashed], ["expected fail"]],
  [
    "a crash of the next instance",
    "never-crashes",
    [whole, fault("fail"), crashed, restarted],
    ["expected fail", "violated fail"],
  ],
  [
    "a fatal signal after fail",
    "never-crashes",
    [whole, fault("fail"), exited({ error: "SIGSEGV" })],
    ["violated fail"],
  ],
  ["a kill", "never-crashes", [whole, kill, exited({ isRequested: true, error: "SIGKILL" })], []],
  ["a duplicate", "exactly-once", [whole, kill, outputs("b")], ["violated kill"]],
  ["no duplicate", "exactly-once", [whole, kill], []],
  ["a duplicate after a shutdown", "clean-rebalance", [whole, fault("stop"), outputs("b")], ["violated stop"]],
  ["a duplicate after a kill", "clean-rebalance", [whole, kill, outputs("b")], []],
  ["a reordering", "order", [consumed("k=x k=y"), kill, outputs("k=y k=x")], ["violated kill"]],
  ["the right order", "order", [consumed("k=x k=y"), kill, outputs("k=x k=y")], []],
  ["distinct keys", "order", [whole, kill], ["unjudged"]],
  ["commits that stay away", "commits-catch-up", [uncommitted, rejected, waited], ["suspected expire-member"]],
  ["a commit during the wait", "commits-catch-up", [uncommitted, ended("caught-up"), committed(2), waited], []],
  ["no wait", "commits-catch-up", uncommitted, ["unjudged"]],
  ["no commit and no fault", "commits-catch-up", [inputs("a b"), fetched(0, 2), outputs("a b")], ["unjudged"]],
])("%s is no violation, and is observed for %s", (_, property, steps, expected) => {
  expect(verdictText(runOf(plain, steps))).toBe("passed")
  expect(observe(property, steps)).toEqual(expected)
  const checking = specOf({ properties: [property] }, whole)
  const isCertain = expected.some((one) => /violated|expected/.test(one))
  expect(verdictText(runOf(checking, steps)).startsWith(property)).toBe(isCertain)
  expect(observe(property, steps, checking)).toEqual([])
})

describe("the wait for commits", () => {
  const often = specOf({}, [inputs("a b"), fetched(0, 2), outputs("a b"), committed(1), after(0.2), committed(2)])
  test.each([
    ["a rejected commit", plain, [uncommitted, rejected], 0, true],
    ["a rejected commit, and then an accepted one", plain, [uncommitted, rejected, committed(1)], 0, false],
    ["a rejected commit with nothing left to commit", plain, [whole, kill, rejected], 0, false],
    ["a commit that is overdue at the usual pace", often, uncommitted, 2, true],
    ["a commit that is not due yet", often, uncommitted, 0.5, false],
    ["an unknown pace", plain, uncommitted, 20, false],
  ] as const)("%s", (_, spec, steps, now, waits) => {
    expect(chooseCommitWait(runStateAfter(spec, started, steps), now) > 0).toBe(waits)
  })
})

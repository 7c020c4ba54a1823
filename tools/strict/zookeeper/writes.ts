// Sends a write or a multi for the ZooKeeper oracle. It predicts the result (plan.ts), derives the expected response or
// error from that, and then adds the new tree to the oracle's log.

import type { ZkError } from "../../../src/model/zookeeper/data/operations.ts"
import type { ExchangeSteps } from "../core/exchange.ts"
import { anyError, atLeast } from "../core/pattern.ts"
import type { StrictRule } from "../core/rule.ts"
import { checkEvents } from "./events.ts"
import { applyNames, expectNames } from "./names.ts"
import {
  ask,
  describeOperation,
  type StrictTreeResponse,
  type StrictTreeWrite,
  type StrictWritePart,
  type TreeExpectation,
} from "./operations.ts"
import { planWrites, type TreeWritePlan } from "./plan.ts"
import { multiRules } from "./rules/multi.ts"
import { ephemeralRules, nodeRules } from "./rules/nodes.ts"
import { create2Rules, statRules } from "./rules/stat.ts"
import { countBytes, expectStat, learnStat } from "./stat.ts"
import { describeInSession, lastZxid, now, type StrictSession, type StrictZooKeeperState } from "./state.ts"
import { commit } from "./watches.ts"

/** Sends a write, and follows its response. Also after a rejection, the session has seen all earlier writes. */
export function* write(
  state: StrictZooKeeperState,
  session: StrictSession,
  operation: StrictTreeWrite,
): ExchangeSteps<TreeWritePlan> {
  const parts = operation.f === "multi" ? operation.operations : [operation]
  const plan = planWrites(state, session, parts)
  if (state.isLost) return plan
  const expect =
    operation.f === "multi" ? expectMulti(state, session, parts, plan) : expectSingleWrite(state, operation, plan)
  if (plan.changes.length > 0) expect.push(...expectNames(state, plan.done), expectRisingZxid(state))
  const says = describeInSession(session, describeOperation(operation))
  const response = yield* ask(operation.f, { session: session.number, operation }, { says, expect, writes: true })
  const followed = plan.changes.length > 0 ? follow(state, session, operation, plan, response) : plan
  session.seen = now(state)
  yield* checkEvents(state, session)
  return followed
}

export const expectRisingZxid = (
  state: StrictZooKeeperState,
  writes = 1,
): readonly [StrictRule, Pick<TreeExpectation[1], "zxid">] => [
  statRules["zxids-rise"],
  { zxid: atLeast(lastZxid(state) + writes) },
]

/** The zxid of a write, unless it is too low to be one. */
export const zxidIn = (state: StrictZooKeeperState, { zxid = 0 }: Partial<StrictTreeResponse>): number | undefined =>
  zxid > lastZxid(state) ? zxid : undefined

/**
 * Adds a successful write to the oracle's log. It plans the write again with the paths in the response, because the
 * server chooses the names of sequential nodes.
 */
function follow(
  state: StrictZooKeeperState,
  session: StrictSession,
  operation: StrictTreeWrite,
  plan: TreeWritePlan,
  response: Partial<StrictTreeResponse>,
): TreeWritePlan {
  const parts = applyNames(state.numbers, plan.done, response.created ?? [])
  state.isLost ||= parts === undefined
  const followed = parts === undefined ? plan : planWrites(state, session, parts)
  const { tree, changes } = followed
  commit(state, { tree, changes, zxid: zxidIn(state, response), ...(operation.f === "multi" && { cause: "multi" }) })
  if (operation.f === "set") learnStat(state, operation.path, response)
  return followed
}

const refusals: Partial<Record<ZkError, StrictRule>> = {
  NodeExists: nodeRules["create-never-overwrites"],
  NotEmpty: nodeRules["parents-cannot-be-deleted"],
  BadVersion: statRules["wrong-versions-are-refused"],
  NoChildrenForEphemerals: ephemeralRules["ephemerals-have-no-children"],
}

function expectSingleWrite(
  state: StrictZooKeeperState,
  { f, path, value }: StrictWritePart,
  { tree, error }: TreeWritePlan,
): TreeExpectation[] {
  if (error !== undefined)
    return [
      [
        refusals[error] ?? nodeRules[f === "create" ? "create-needs-a-parent" : "missing-nodes-cannot-change"],
        anyError(error),
      ],
      [nodeRules["errors-name-their-cause"], { error }],
    ]
  const expect: TreeExpectation[] = [[nodeRules["valid-writes-succeed"], {}]]
  if (f === "set") expect.push(...expectStat(state, tree, path))
  if (f === "create")
    expect.push([
      create2Rules["create2-returns-the-stat"],
      { version: 0, numChildren: 0, dataLength: countBytes(value) },
    ])
  return expect
}

function expectMulti(
  state: StrictZooKeeperState,
  session: StrictSession,
  parts: readonly StrictWritePart[],
  { done, error }: TreeWritePlan,
): TreeExpectation[] {
  const failsAlone = (part: StrictWritePart): boolean => planWrites(state, session, [part]).error !== undefined
  // If a part would end differently on its own, the result depends on the earlier parts, and a wrong one violates this rule.
  const depends = multiRules["later-parts-see-earlier-ones"]
  const failed = parts[done.length]
  if (failed === undefined || error === undefined) {
    const results = done.map(({ f, newVersion }) => (f === "set" ? `version ${newVersion}` : "ok"))
    return [
      [parts.some(failsAlone) ? depends : multiRules["valid-multis-succeed"], {}],
      [multiRules["multi-returns-each-result"], { results }],
    ]
  }
  const refusal = multiRules[failed.f === "check" ? "check-guards-a-multi" : "multi-fails-with-any-part"]
  const results = parts.map((_, at) => {
    if (at < done.length) return "Ok"
    return at === done.length ? error : "RuntimeInconsistency"
  })
  return [
    [failsAlone(failed) ? refusal : depends, anyError(error)],
    [multiRules["multi-names-the-error"], { error }],
    [multiRules["multi-marks-the-other-parts"], { error, results }],
  ]
}

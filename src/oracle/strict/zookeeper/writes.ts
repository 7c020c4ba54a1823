import type { ZkError } from "../../../model/zookeeper/data/operations.ts"
import type { Steps } from "../core/exchange.ts"
import { anyError, atLeast } from "../core/pattern.ts"
import type { Rule } from "../core/rule.ts"
import { checkEvents } from "./events.ts"
import { namedAs, nameExpectations } from "./names.ts"
import { ask, type Expected, operationText, type Part, type Said, type Write } from "./operations.ts"
import { type Plan, planOf } from "./plan.ts"
import { multiRules } from "./rules/multi.ts"
import { ephemeralRules, nodeRules } from "./rules/nodes.ts"
import { create2Rules, statRules } from "./rules/stat.ts"
import { bytesIn, learnStat, statExpectations } from "./stat.ts"
import { by, lastZxid, now, type Session, type State } from "./state.ts"
import { commit } from "./watches.ts"

/** Sends a write, and follows its response. Also after a rejection, the session has seen all earlier writes. */
export function* write(state: State, session: Session, operation: Write): Steps<Plan> {
  const parts = operation.f === "multi" ? operation.operations : [operation]
  const plan = planOf(state, session, parts)
  if (state.isLost) return plan
  const expect =
    operation.f === "multi"
      ? multiExpectations(state, session, parts, plan)
      : singleExpectations(state, operation, plan)
  if (plan.changes.length > 0) expect.push(...nameExpectations(state, plan.done), risingZxid(state))
  const says = by(session, operationText(operation))
  const answer = yield* ask(operation.f, { session: session.number, operation }, { says, expect, writes: true })
  const followed = plan.changes.length > 0 ? follow(state, session, operation, plan, answer) : plan
  session.seen = now(state)
  yield* checkEvents(state, session)
  return followed
}

export const risingZxid = (state: State, writes = 1): readonly [Rule, Pick<Expected[1], "zxid">] => [
  statRules["zxids-rise"],
  { zxid: atLeast(lastZxid(state) + writes) },
]

/** The zxid of a write, unless it is too low to be one. */
export const zxidIn = (state: State, { zxid = 0 }: Partial<Said>): number | undefined =>
  zxid > lastZxid(state) ? zxid : undefined

function follow(state: State, session: Session, operation: Write, plan: Plan, answer: Partial<Said>): Plan {
  const parts = namedAs(state.numbers, plan.done, answer.created ?? [])
  state.isLost ||= parts === undefined
  const followed = parts === undefined ? plan : planOf(state, session, parts)
  const { tree, changes } = followed
  commit(state, { tree, changes, zxid: zxidIn(state, answer), ...(operation.f === "multi" && { cause: "multi" }) })
  if (operation.f === "set") learnStat(state, operation.path, answer)
  return followed
}

const refusals: Partial<Record<ZkError, Rule>> = {
  NodeExists: nodeRules["create-never-overwrites"],
  NotEmpty: nodeRules["parents-cannot-be-deleted"],
  BadVersion: statRules["wrong-versions-are-refused"],
  NoChildrenForEphemerals: ephemeralRules["ephemerals-have-no-children"],
}

function singleExpectations(state: State, { f, path, value }: Part, { tree, error }: Plan): Expected[] {
  if (error !== undefined)
    return [
      [
        refusals[error] ?? nodeRules[f === "create" ? "create-needs-a-parent" : "missing-nodes-cannot-change"],
        anyError(error),
      ],
      [nodeRules["errors-name-their-cause"], { error }],
    ]
  const expect: Expected[] = [[nodeRules["valid-writes-succeed"], {}]]
  if (f === "set") expect.push(...statExpectations(state, tree, path))
  if (f === "create")
    expect.push([create2Rules["create2-returns-the-stat"], { version: 0, numChildren: 0, dataLength: bytesIn(value) }])
  return expect
}

function multiExpectations(state: State, session: Session, parts: readonly Part[], { done, error }: Plan): Expected[] {
  const failsAlone = (part: Part): boolean => planOf(state, session, [part]).error !== undefined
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

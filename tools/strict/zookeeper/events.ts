// Compares the watch events that a session has received with those that it is owed (watches.ts): none is missing, none
// lacks a cause, they are in the order of the writes, and each came before a response that shows its change.

import type { ExchangeSteps, RuleExpectation } from "../core/exchange.ts"
import { FieldMatcher } from "../core/pattern.ts"
import type { StrictRule } from "../core/rule.ts"
import { ask, type StrictZooKeeperOperations } from "./operations.ts"
import { watchRules } from "./rules/watches.ts"
import {
  describeInSession,
  now,
  type PendingWatchEvent,
  type StrictSession,
  type StrictZooKeeperState,
} from "./state.ts"
import { describeEvent } from "./watches.ts"

type Events = readonly string[]

type Expected = RuleExpectation<StrictZooKeeperOperations["events"]["answer"]>

/** Removes one occurrence for each of `others`. */
export function without(events: Events, others: Events): Events {
  let left = events
  for (const one of others) {
    const index = left.indexOf(one)
    if (index !== -1) left = left.toSpliced(index, 1)
  }
  return left
}

const textsOf = (due: readonly PendingWatchEvent[]): Events => due.map(({ event }) => event)

/** Checks the events of a session after a response. While the session may lag, more events may be on their way. */
export function* checkEvents(state: StrictZooKeeperState, session: StrictSession): ExchangeSteps {
  const { checked, due, seen } = session
  const isCurrent = seen === now(state)
  // An event is required once the session has seen its moment. One without a rule is an optional repetition.
  const required = due.filter(({ rule, moment }) => rule !== undefined && moment <= seen)
  const hasNews = required.length > 0 || (isCurrent && checked !== seen)
  if (checked === undefined || !hasNews || state.isLost) return

  const awaited = textsOf(required)
  const happened = state.log.slice(checked + 1).flatMap(({ changes }) => changes.map(describeEvent))
  const extra = (events: Events): Events => without(events, textsOf(due))
  const hasCause = (events: Events): boolean => extra(events).every((event) => happened.includes(event))
  const rule = (kept: StrictRule, test: (events: Events) => boolean): Expected => [
    kept,
    { events: new FieldMatcher(`[${awaited.join(", ")}]`, awaited, test) },
  ]
  // Each required event has its own expectation, under the rule of the watch that owes it.
  const expect = [
    ...required.map(({ rule: owed }, at) =>
      rule(owed as StrictRule, (events) => without(awaited.slice(0, at + 1), events).length === 0),
    ),
    rule(watchRules["events-have-a-cause"], hasCause),
    rule(watchRules["watches-fire-once"], (events) => extra(events).length === 0),
  ]
  if (required.some(({ moment }) => moment !== required[0]?.moment))
    expect.push(rule(watchRules["events-come-in-order"], (events) => isInOrder(events, required)))
  // `late` lists the awaited events that came only after the session's last response.
  if (required.length > 0) expect.push([watchRules["events-come-before-answers"], { late: [] }])

  // A lagging session keeps its received events, so that they are checked again when it has caught up.
  const request = { session: session.number, awaited, keep: !isCurrent }
  const { events = [] } = yield* ask("events", request, {
    says: describeInSession(session, "events up to its last response"),
    expect,
  })
  // Nobody knows which watches are left after a missing or a false event.
  state.isLost ||= without(awaited, events).length > 0 || !hasCause(events)
  if (!isCurrent) return
  session.due = []
  session.checked = seen
}

/** The events of one write may come in any order. */
function isInOrder(events: Events, required: readonly PendingWatchEvent[]): boolean {
  let start = 0
  let end = 0
  return required.every(({ event, moment }, at) => {
    if (moment !== required[at - 1]?.moment) start = end
    const position = events.indexOf(event, start)
    end = Math.max(end, position + 1)
    return position >= 0
  })
}

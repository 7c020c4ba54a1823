import { assert, expect, test } from "vitest"
import {
  type ChaosTestStep,
  committed,
  consumed,
  crashed,
  ended,
  fault,
  fetched,
  inputs,
  latest,
  outputs,
  refused,
  request,
  rows,
  runOf,
  specOf,
  uses,
} from "../../../../test/chaos-events.ts"
import type { RunSpecification } from "../judge/specification.ts"
import { decideVerdict } from "../judge/verdict.ts"
import { suggestFix } from "./fixes.ts"

const ab = consumed("a b")
const kill = fault("kill")
const whole = [ab, outputs("a b")]
const lost = [ab, outputs("a")]
const waiting = [inputs("a b"), outputs("a")]
const stuck = [waiting, ended("stalled")]
const skipped = [waiting, kill, latest(2), fetched(2, 2)]
const plain = specOf({}, whole)
const baseline = specOf({ expect: "baseline" }, whole)
const strict = specOf({ properties: ["order", "exactly-once", "clean-rebalance", "commits-catch-up"] })

test.each<[fix: string | undefined, RunSpecification, ChaosTestStep]>([
  ["Commit an offset only when", plain, [lost, kill]],
  ["Commit an offset only when", baseline, [lost, kill]],
  ["Commit an offset only when", plain, [lost, fault("fail"), crashed]],
  ["Commit an offset only when", plain, [latest(2), lost, kill]],
  ["Use a consumer group", plain, skipped],
  ["auto.offset.reset=earliest", plain, [skipped, uses("commits", "in")]],
  ["does not redeliver", plain, [lost, fault("dependency-drop")]],
  ["flush the producer", plain, [lost, fault("stop")]],
  ["acks=all", plain, [lost, fault("crash-broker")]],
  ["unclean.leader.election.enable", plain, [lost, kill, fault("unclean-election")]],
  ["outbox", specOf({ results: "query" }, [whole, rows("a b")]), [lost, rows("a b"), kill]],
  ["Respond only after", specOf({ input: undefined, load: "load" }), [request("tea"), kill]],
  ["survives a restart", baseline, [whole, kill, outputs("z")]],
  ["--restart always", plain, [waiting, fault("fail"), ended("exited")]],
  ["Limit the attempts", plain, [stuck, fault("poison")]],
  ["max.poll.interval.ms", plain, [stuck, fault("slow")]],
  ["ends the consumer loop", plain, [stuck, fault("fail")]],
  ["In any rebalance", plain, [stuck, kill, refused("OffsetCommit", "ILLEGAL_GENERATION")]],
  ["with the same key", strict, [consumed("k=x k=y"), outputs("k=y k=x")]],
  ["in one transaction", strict, [whole, kill, outputs("b")]],
  ["before a partition is revoked", strict, [whole, fault("stop"), outputs("b")]],
  ["own offset plus 1", strict, [waiting, outputs("b"), committed(1), ended("stalled")]],
  [undefined, plain, [lost, fault("move-leaders")]],
  [undefined, plain, [waiting, outputs("b", "sums-changelog"), committed(1), kill, ended("stalled")]],
])("the fix of failure %$ is: %s", (fix, spec, steps) => {
  const run = runOf(spec, steps)
  const { violation } = decideVerdict(run)
  assert(violation)
  expect(suggestFix(run, violation)).toEqual(fix && expect.stringContaining(fix))
})

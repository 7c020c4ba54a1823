// What `affected` exempts after a KRaft controller has lost its disk.
import { isAmong, type Property, unless, type Where } from "../../src/engine/index.ts"
import type { NarrowExemption } from "../../src/formats/spec/system.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { committedVersion } from "../../src/model/kraft/metadata-log.ts"
import { hasLostVersion, wasOnMajority } from "../../src/model/kraft/quorum/fault-history.ts"
import { hasLostMajority } from "../kraft/quorum/durability.ts"

/** KIP-853 covers lost disks on a minority of the voters. Without a majority, no leader is elected again. */
const needControllers = [
  "cluster-heals",
  "bootstrap-answers-agree",
  "partitions-come-back",
  "leaders-know-their-isr",
  "leaders-know-min-insync-replicas",
]

/** What each controller does on its own holds even in a forked quorum. Everything else rests on a single metadata log. */
const holdAfterFork = ["quorum-epochs-never-fall", "votes-stay-in-their-epoch", "only-voters-stand"]

type StepExemption = (where: Where, before: KraftCluster, after: KraftCluster) => boolean

/** The violations that a static voter's lost disk causes without a fork. A leader may count a fetch from before the loss. */
export const stepExemptions: Readonly<Record<string, StepExemption>> = {
  "quorum-epochs-never-fall": ({ controller }, before, { history: { lostVoterDisks = [] } }) =>
    lostVoterDisks.slice(before.history.lostVoterDisks?.length).some(({ voter }) => voter === controller),
  "controllers-do-not-fail": ({ controller, failure }, _, { history: { lostVoterDisks = [] } }) =>
    failure === "forgottenLeadership" && lostVoterDisks.some(({ voter }) => voter === controller),
  "commits-reach-a-majority": (_, __, after) =>
    wasOnMajority(after, after.controller.voter as number, committedVersion(after)),
  "commits-bind-elections": ({ supporters }, _, after) =>
    (supporters as readonly number[]).some((id) => hasLostVersion(after, id, committedVersion(after))),
}

function exemptLostVoterDisks<S extends KraftCluster>(property: Property<S>): Property<S> {
  const isExempt = stepExemptions[property.name]
  if (isExempt === undefined || property.kind !== "alwaysNext") return property
  return {
    ...property,
    broken(before, after, step) {
      const where = property.broken(before, after, step)
      return where !== null && after.history.lostVoterDisks && isExempt(where, before, after) ? null : where
    },
  }
}

const hasForked = ({ history }: KraftCluster): boolean => history.hasQuorumForked === true

export const controllerExemptions: Readonly<Record<string, NarrowExemption<KraftCluster>>> = {
  controllerDiskLosses: (property) =>
    isAmong(property, needControllers) ? unless(property, hasLostMajority) : property,
  /** Only a static quorum can fork, because a dynamic one notices the new disk. */
  staticVoterDiskLosses: (property) =>
    isAmong(property, holdAfterFork)
      ? exemptLostVoterDisks(property)
      : unless(exemptLostVoterDisks(property), hasForked),
}

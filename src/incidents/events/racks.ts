// The events of a whole rack. Its servers crash and start in steps of their own, so that real servers can repeat them.

import { listRacks } from "../../model/network/racks.ts"
import { findNumberedCrash, type SiteCrash, type SitesConfig } from "../../model/network/sites.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { formatList } from "../../support/text.ts"
import { partAt } from "../../support/validate.ts"
import type { EventDraft } from "../language/event-draft.ts"
import {
  type DrivenState,
  type EventWord,
  ImpossibleEvent,
  InvalidEvent,
  type WantedChoice,
} from "../language/vocabulary.ts"
import type { KafkaDraft } from "./kafka-arguments.ts"
import { endBroker } from "./kafka-brokers.ts"

const sitesOf = (config: unknown): SitesConfig => partAt(config, ["sites"]) as SitesConfig

export const listRackNames = (config: unknown): readonly string[] => listRacks(sitesOf(config))

export function resolveRack({ config }: { readonly config: unknown }, word = ""): string {
  const all = listRackNames(config)
  const found = all.find((rack) => rack === word) ?? all.find((rack) => rack.toLowerCase() === word.toLowerCase())
  if (found !== undefined) return found
  if (all.length > 0) throw new InvalidEvent(`expected a rack, found ${word}${formatSuggestion(word, all)}`)
  const section = partAt(config, ["kafka"]) === undefined ? "zookeeper" : "kafka"
  throw new InvalidEvent(`expected config.${section}.racks for an event about a rack, such as { a: [1, 2], b: [3] }`)
}

/** The crash of each server of a rack. */
export const listRackCrashes = (config: unknown, rack: string): readonly SiteCrash[] =>
  (sitesOf(config)?.[rack]?.processes ?? []).flatMap((process) => findNumberedCrash(process) ?? [])

/**
 * Adds a note if the rack has no controller or ZooKeeper server. A user who gave racks only to the brokers, or named
 * the quorum's racks differently, may not expect the quorum to survive.
 */
function noteQuorum<S extends DrivenState>({ config, notes }: EventDraft<S>, rack: string): void {
  const hasVoter = (one: string): boolean => listRackCrashes(config, one).some(({ action }) => action !== "CrashBroker")
  if (hasVoter(rack)) return
  const [voter, key] =
    partAt(config, ["kraft"]) === undefined ? ["ZooKeeper server", "zookeeper.racks"] : ["controller", "kraft.racks"]
  const others = listRackNames(config).filter(hasVoter)
  notes.push(
    others.length === 0
      ? `no ${voter} is in a rack, so only brokers are affected. See ${key}`
      : `no ${voter} is in rack ${rack}, so only brokers are affected. ${key} has ${formatList(others)}`,
  )
}

function crashRack<S extends DrivenState>(draft: EventDraft<S>, word: string): void {
  const rack = resolveRack(draft, word)
  const crashed = listRackCrashes(draft.config, rack).filter(({ action, choice }) =>
    draft.tryStep(action, choice as WantedChoice),
  )
  if (crashed.length === 0) throw new ImpossibleEvent(`no server of rack ${rack} runs`)
  noteQuorum(draft, rack)
}

function isolateRack<S extends DrivenState>(draft: EventDraft<S>, word: string): void {
  const site = resolveRack(draft, word)
  if (!draft.tryStep("CutSite", { site }))
    throw new ImpossibleEvent(`rack ${site} is cut off already, or sites.${site}.cuts is used up`)
  noteQuorum(draft, site)
}

/** Brokers stop first, because a controlled shutdown needs the quorum. */
function restartRack<S extends DrivenState>(draft: EventDraft<S>, word: string): void {
  const rack = resolveRack(draft, word)
  const servers = listRackCrashes(draft.config, rack) as readonly (SiteCrash & { readonly choice: WantedChoice })[]
  for (const { action, choice } of servers)
    if (action === "CrashBroker") endBroker(draft as unknown as KafkaDraft, Number(choice.broker), "ShutDownBroker")
  const killed = servers.filter(({ action, choice }) => draft.tryStep(action, choice))
  if (killed.length > 0) draft.pause("within")
  const started = servers.filter(({ action, choice }) => draft.tryStep(action.replace("Crash", "Restart"), choice))
  if (started.length === 0) throw new ImpossibleEvent(`no server of rack ${rack} can start`)
}

const crashBudgets = ["brokerCrashes", "controllerCrashes", "serverCrashes"]

export const rackWords = <S extends DrivenState>(): readonly EventWord<S>[] => [
  {
    usage: "crash-rack RACK",
    about: "kill all servers of the rack at once",
    actions: ["CrashBroker", "CrashController", "CrashServer"],
    spends: crashBudgets,
    apply: crashRack,
  },
  {
    usage: "isolate-rack RACK",
    about: "disconnect the rack from all other servers and from the clients, until `heal`",
    actions: ["CutSite"],
    spends: [],
    apply: isolateRack,
  },
  {
    usage: "restart-rack RACK",
    about: "start all servers of the rack. Those that run stop first, as in their own restart",
    actions: ["RestartBroker", "RestartController", "RestartServer"],
    spends: [...crashBudgets, "controlledShutdowns"],
    apply: restartRack,
  },
]

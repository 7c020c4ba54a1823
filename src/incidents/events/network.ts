// The network faults that all models share: one direction of a connection, and whole sites.

import { type ProcessName, splitLink } from "../../model/network/state.ts"
import { formatSuggestion, joinTruncated } from "../../support/nearest.ts"
import type { EventDraft } from "../language/event-draft.ts"
import { type DrivenState, type EventWord, InvalidEvent } from "../language/vocabulary.ts"
import { asField, defineArgument, keyword, listValues, stepWord } from "./step-word.ts"

/** A number stands for the process with that `prefix`: a broker of a cluster, or a server of an ensemble. */
function resolveProcess<S extends DrivenState>({ state }: EventDraft<S>, prefix: string, word: string): ProcessName {
  const all = [...new Set(Object.keys(state.links).map((link) => splitLink(link).from))]
  const process = /^\d+$/.test(word) ? `${prefix}${word}` : word
  if (all.includes(process)) return process
  throw new InvalidEvent(`expected a process (${joinTruncated(all, all.length)}), found ${word}`)
}

function resolveSite<S extends DrivenState>(draft: EventDraft<S>, word: string): string {
  const all = listValues(draft, "CutSite", "site")
  const found = all.find((site) => site === word) ?? all.find((site) => site.toLowerCase() === word.toLowerCase())
  if (found !== undefined) return found
  throw new InvalidEvent(`expected a site of config.sites, found ${word}${formatSuggestion(word, all)}`)
}

export function networkWords<S extends DrivenState>(prefix: "broker" | "zk"): readonly EventWord<S>[] {
  const process = defineArgument<S>(
    "PROCESS",
    "from",
    (draft, word) => resolveProcess(draft, prefix, word),
    (name) => String(name).replace(prefix, ""),
  )
  const site = defineArgument<S>("SITE", "site", resolveSite)
  return [
    stepWord("block", {
      about: "block the messages from one process to another, until `heal`. Those in flight are `kept` or `dropped`",
      actions: ["CutLink"],
      spends: "cuts",
      args: [process, asField(process, "to"), keyword("MESSAGES", "inFlight", { kept: "kept", dropped: "dropped" })],
      only: "on a working link, as `inFlight` of the configuration allows",
    }),
    stepWord("isolate-site", {
      about: "disconnect a site of `sites` from all other processes",
      actions: ["CutSite"],
      args: [site],
      only: "while it is connected, and as often as its `cuts` allow",
    }),
    stepWord("crash-site", {
      about: "kill all servers of a site",
      actions: ["FailSite"],
      args: [site],
      only: "while one of them runs, and as often as its `failures` allow",
    }),
  ]
}

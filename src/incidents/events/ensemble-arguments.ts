// Resolves the arguments of events about ZooKeeper's servers and clients.

import type { ProcessName } from "../../model/network/state.ts"
import { leaderServer, type ZooKeeperState } from "../../model/zookeeper/index.ts"
import { partAt } from "../../support/validate.ts"
import type { EventDraft } from "../language/event-draft.ts"
import { ImpossibleEvent, InvalidEvent, parseId } from "../language/vocabulary.ts"
import { defineArgument, type WordArgument } from "./step-word.ts"

type Draft = Pick<EventDraft<ZooKeeperState>, "state" | "config">

/** A server's number, `observer` for the first observer, or by default the leader. The observers have the highest numbers. */
export function resolveServer({ state, config }: Draft, word = "leader"): number {
  if (word === "observer") {
    const observers = Number(partAt(config, ["zookeeper", "observers"]) ?? 0)
    if (observers === 0) throw new InvalidEvent("expected zookeeper.observers above 0 for an event about an observer")
    return Object.keys(state.servers).length - observers + 1
  }
  if (word !== "leader") return parseId(state.servers, "ZooKeeper server", word)
  const leader = leaderServer(state)
  if (leader === null) throw new ImpossibleEvent("the ensemble has no leader, so the event must name a server")
  return leader
}

export function resolveClient({ state }: Draft, word = "1"): ProcessName {
  const client = word.startsWith("client") ? word : `client${word}`
  if (Object.hasOwn(state.zkClients, client)) return client
  throw new InvalidEvent(
    `expected one of the ${Object.keys(state.zkClients).length} clients that config.clients gives, found ${word}`,
  )
}

export const serverArgument: WordArgument<ZooKeeperState> = defineArgument("SERVER", "server", resolveServer)

export const clientArgument: WordArgument<ZooKeeperState> = defineArgument(
  "CLIENT",
  "client",
  resolveClient,
  (client) => String(client).slice("client".length),
)

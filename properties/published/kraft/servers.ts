import {
  type KraftServer,
  type KraftServerId,
  type KraftState,
  serverIn,
} from "../../../src/model/published/kraft/index.ts"
import { type IdPair, unorderedPairs } from "../pairs.ts"

export const serversOf = ({ servers }: KraftState): readonly KraftServerId[] => Object.keys(servers).map(Number)

/** The servers that lead, also those that a later leader has replaced without their knowledge. */
export const leadersOf = (state: KraftState): readonly KraftServerId[] =>
  serversOf(state).filter((id) => serverIn(state, id).state === "Leader")

/** Whether the log of a server has a value. */
export const hasValue = ({ log }: KraftServer, value: string): boolean => log.some((entry) => entry.value === value)

/** Every pair of different servers, once. */
export const pairsOf = (state: KraftState): readonly IdPair[] => unorderedPairs(serversOf(state))

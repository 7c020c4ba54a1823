/** The rules of fast leader election in older releases. Each is off unless the configuration chooses it. */

import { upTo } from "../../up-to.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import type { Election, ReceivedVote } from "./state.ts"

/** A server ended its election once it had a vote from every voter, even if the votes named different leaders. */
export const endsOnceAllHaveVoted = ({ behaviour, servers }: EnsembleSetup, received: Election["received"]): boolean =>
  behaviour.electionEnd === "everybody" && upTo(servers).every((id) => received[id] !== undefined)

/** Such a server also joined any leader of its round without counting votes. */
export const endsWithAnyLeader = ({ behaviour }: EnsembleSetup, { state }: ReceivedVote): boolean =>
  behaviour.electionEnd === "everybody" && state === "leading"

/** A server joined a leader that had said in any round that it leads. */
export const trustsOtherRounds = ({ behaviour }: EnsembleSetup): boolean => behaviour.leaderHeard === "ever"

/**
 * A vote as it is stored among the votes of the round. An older server that trusted other rounds stored it as the vote of a
 * looking server, even if the sender followed or led.
 */
export const countedInRound = (ensemble: EnsembleSetup, incoming: ReceivedVote): ReceivedVote =>
  trustsOtherRounds(ensemble) ? { ...incoming, state: "looking" } : incoming

/** A server went back to the round in which the others had found it as their leader. */
export const leadsInAnyRound = ({ behaviour }: EnsembleSetup): boolean => behaviour.leaderRound === "ignored"

/** Servers that follow or lead had to agree on round and zxid too (ZOOKEEPER-1732, ZOOKEEPER-1805). */
export const comparesWholeVotes = ({ behaviour }: EnsembleSetup): boolean => behaviour.sameVotes === "whole"

/** A server always named its leader with the epoch that it had voted with. */
export const keepsElectionEpoch = ({ behaviour }: EnsembleSetup): boolean => behaviour.voteRefresh === "never"

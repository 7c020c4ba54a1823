// The events of a ZooKeeper ensemble, and the order of its timeouts.

import type { ZooKeeperState } from "../../model/zookeeper/index.ts"
import type { Vocabulary, WantedChoice } from "../language/vocabulary.ts"
import { ensembleWords, sendRequest } from "./ensemble.ts"
import { ensembleFaultWords } from "./ensemble-faults.ts"
import { ensembleEventNeeds } from "./needs.ts"
import { networkWords } from "./network.ts"
import { rackWords } from "./racks.ts"
import { explainImpossible } from "./reasons.ts"
import { timingWords } from "./timing.ts"

export const ensembleGrain = { key: "zookeeper.grain", levels: ["atomic", "zab", "server"] } as const

export const ensembleElections: readonly string[] = ["ConcludeElection", "FindLeader"]

export const ensembleVocabulary: Vocabulary<ZooKeeperState> = {
  words: [
    ...ensembleWords,
    ...rackWords<ZooKeeperState>(),
    ...networkWords<ZooKeeperState>("zk"),
    ...timingWords<ZooKeeperState>(),
    ...ensembleFaultWords,
  ],
  eventNeeds: ensembleEventNeeds,
  timeouts: { groups: [["ExpireLostSession"]], onRequest: [], elections: ensembleElections },
  needs: {},
  grain: ensembleGrain,
  applyStep(draft, { action, choice }) {
    if (action.startsWith("Client")) sendRequest(draft, action, choice as WantedChoice)
    else draft.step(action, choice as WantedChoice)
  },
  explainImpossible,
  focus: () => ({}),
}

// The module that `quorate check` gets. A module has no arguments, so the environment names the model and its size.
import { set } from "../../../src/engine/collections.ts"
import { ewd998 } from "./ewd998.ts"
import { lamport } from "./lamport.ts"
import { insertSorted, paxos } from "./paxos.ts"

const size = Number(process.env.BENCH_SIZE)

const models = {
  lamport: () => lamport(size),
  ewd998: () => ewd998(size, { isTuned: false }),
  "ewd998-tuned": () => ewd998(size, { isTuned: true }),
  paxos: () => paxos(size, insertSorted),
  "paxos-set": () => paxos(size, set.add),
}

export type ModelName = keyof typeof models

export const { model, properties } = models[process.env.BENCH_MODEL as ModelName]()

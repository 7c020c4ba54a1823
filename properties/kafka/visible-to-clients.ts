import type { Model } from "../../src/engine/index.ts"
import type { DataPlane } from "../../src/model/broker/index.ts"
import { kafkaDefinition } from "../../src/oracle/history/kafka/definition.ts"
import { createHistoryAutomaton, endOfHistory } from "../allowed-histories.ts"
import { checkInclusion, type InclusionResult } from "../trace-inclusion.ts"
import { createFinalReads, listClientEvents } from "./client-history.ts"

/**
 * Whether clients of a partition can see nothing that the history checker calls impossible. Where nothing is left to happen,
 * the whole partition is read.
 */
export const checkClientHistories = <S extends DataPlane>(model: Model<S>, partition: string): InclusionResult =>
  checkInclusion<S>(
    model,
    createHistoryAutomaton(kafkaDefinition, {}, partition),
    (before, step, after) => {
      const events = listClientEvents(before, step, after)
      return events.length === 0 ? null : JSON.stringify(events)
    },
    (last) => JSON.stringify([...createFinalReads(last), endOfHistory]),
  )

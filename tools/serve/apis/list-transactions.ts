import { defineApi, toErrorCode } from "../api.ts"
import { compilePattern } from "../patterns.ts"
import { modelId } from "../server.ts"
import { startTimeOf } from "../transactions.ts"

const stateName = /^(Empty|Ongoing|(Prepare|Complete)(Commit|Abort)|PrepareEpochFence|Dead)$/

/** A broker lists only the ids that it coordinates. An empty filter lets all pass. */
export const serveListTransactions = defineApi("ListTransactions", [0, 2], (request, { server, broker }) => {
  const { durationFilter, transactionalIdPattern } = request
  const pattern = transactionalIdPattern ? compilePattern(transactionalIdPattern) : undefined
  if (pattern === null) return { errorCode: toErrorCode("INVALID_REGULAR_EXPRESSION") }
  const states = new Set(request.stateFilters)
  const producerIds = new Set(request.producerIdFilters)
  return {
    unknownStateFilters: [...states].filter((name) => !stateName.test(name)),
    transactionStates: Object.entries(server.driver.transactionCoordinator(broker)?.ids ?? {}).flatMap(
      ([id, known]) => {
        if (!known?.state) return []
        const { state } = known
        const transactionalId = id.slice(modelId("").length)
        const producerId = BigInt(state.producerId)
        const isListed =
          (states.size === 0 || states.has(state.status)) &&
          (producerIds.size === 0 || producerIds.has(producerId)) &&
          Date.now() - startTimeOf(server, id, state) > durationFilter &&
          (pattern?.matches(transactionalId) ?? true)
        return isListed ? { transactionalId, producerId, transactionState: state.status } : []
      },
    ),
  }
})

import { offsetsLog, transactionLog } from "../../model/transactions/entries.ts"
import { code, liveBrokers, serves } from "../api.ts"

export const serveFindCoordinator = serves("FindCoordinator", [0, 6], ({ keyType, coordinatorKeys }, at) => {
  const log = [offsetsLog, transactionLog][keyType]
  const leader = log && at.server.driver.metadataAt(at.broker).partitions[log]?.leader
  const found = liveBrokers(at).find(({ nodeId }) => nodeId === leader) ?? {
    errorCode: code(log ? "COORDINATOR_NOT_AVAILABLE" : "INVALID_REQUEST"),
    nodeId: -1,
    port: -1,
  }
  return { ...found, coordinators: coordinatorKeys.map((key) => ({ key, ...found })) }
})

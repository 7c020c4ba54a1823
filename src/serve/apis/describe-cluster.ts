import { errorFields, liveBrokers, serves } from "../api.ts"
import { allOperations } from "./metadata.ts"

export const serveDescribeCluster = serves("DescribeCluster", [0, 2], (request, at) => {
  const { endpointType, includeFencedBrokers } = request
  if (endpointType !== 1)
    return errorFields([
      endpointType === 2 ? "MISMATCHED_ENDPOINT_TYPE" : "UNSUPPORTED_ENDPOINT_TYPE",
      "this is a broker endpoint",
    ])
  const live = liveBrokers(at).map(({ nodeId }) => nodeId)
  const all = [...at.addresses].map(([brokerId, address]) => ({
    brokerId,
    ...address,
    isFenced: !live.includes(brokerId),
  }))
  return {
    clusterId: at.server.clusterId,
    controllerId: live[0] ?? -1,
    ...(request.includeClusterAuthorizedOperations && { clusterAuthorizedOperations: allOperations.cluster }),
    brokers: all.filter(({ isFenced }) => includeFencedBrokers || !isFenced),
  }
})

import { defineApi, errorFields, liveBrokers } from "../api.ts"
import { allOperations } from "./metadata.ts"

export const serveDescribeCluster = defineApi("DescribeCluster", [0, 2], (request, context) => {
  const { endpointType, includeFencedBrokers } = request
  // Type 1 asks for the brokers, and type 2 for the controllers.
  if (endpointType !== 1)
    return errorFields([
      endpointType === 2 ? "MISMATCHED_ENDPOINT_TYPE" : "UNSUPPORTED_ENDPOINT_TYPE",
      "this is a broker endpoint",
    ])
  const live = liveBrokers(context).map(({ nodeId }) => nodeId)
  const all = [...context.addresses].map(([brokerId, address]) => ({
    brokerId,
    ...address,
    isFenced: !live.includes(brokerId),
  }))
  return {
    clusterId: context.server.clusterId,
    controllerId: live[0] ?? -1,
    ...(request.includeClusterAuthorizedOperations && { clusterAuthorizedOperations: allOperations.cluster }),
    brokers: all.filter(({ isFenced }) => includeFencedBrokers || !isFenced),
  }
})

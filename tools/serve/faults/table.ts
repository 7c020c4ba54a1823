import { cleanUpNow, runningLogs } from "../cleanup/logs.ts"
import { requireTopic } from "../contents.ts"
import type { WatchedRequest } from "../exchange.ts"
import type { BrokerPorts } from "../ports.ts"
import { refuse } from "../usage.ts"
import { type ClusterFaultContext, requireNodeId } from "./context.ts"
import { parseErrorCode } from "./errors.ts"
import { electUnclean, moveCoordinator, moveLeader } from "./leaders.ts"
import { cut, heal, holdBack, holdLeader, isolateController, release } from "./network.ts"
import { crash, crashController, loseDisk, restart, restartController, shutDown } from "./processes.ts"
import type { FaultHandlers, ServedFaultTarget } from "./target.ts"
import { expireBroker, expireMember, expireTransaction } from "./timeouts.ts"
import { type Faults, moments } from "./types.ts"
import { clusterUsages } from "./usages.ts"

const handlers: FaultHandlers<Faults, ClusterFaultContext> = {
  crash,
  shutDown,
  restart,
  loseDisk,
  crashController,
  restartController,
  isolateController,
  holdBack,
  holdLeader,
  release,
  moveLeader,
  moveCoordinator,
  electUnclean,
  cut,
  heal,
  expireBroker,
  expireMember,
  expireTransaction,
  compact,
}

/** All faults of a cluster. The library's methods, the commands and `chaos` are built on this. */
export const clusterTarget = (
  context: ClusterFaultContext,
  { watchers, offered }: BrokerPorts,
): ServedFaultTarget<WatchedRequest> => ({
  node: "broker",
  host: context.server,
  context,
  handlers,
  usages: clusterUsages,
  watchers,
  apis: [...new Set(["Produce", ...offered.keys()])],
  moments,
  parseArgument: (placeholder, word, it) => parseArgument(context, placeholder, word, it),
  codeOf: parseErrorCode,
})

/** A partition is two arguments. `it` is the broker that received the request. */
function parseArgument(
  context: ClusterFaultContext,
  placeholder: string | undefined,
  word: string,
  it: number | undefined,
): unknown {
  switch (placeholder) {
    case "PEER":
      return word === "controller" || word === "clients" ? word : parseArgument(context, "BROKER", word, it)
    case "BROKER":
      return (word === "it" && it) || requireNodeId(context, "broker", word)
    case "CONTROLLER":
      return requireNodeId(context, "controller", word)
    case "PARTITION": {
      const [, topic, index] =
        /^(.+)[-:](\d+)$/.exec(word) ?? refuse(`expected a partition such as orders-0, found ${word}`)
      return [topic, Number(index)]
    }
    default:
      return word
  }
}

function compact({ server }: ClusterFaultContext, topic: string): undefined {
  for (const log of runningLogs(server, requireTopic(server, topic))) cleanUpNow(log)
  server.store.tidy()
}

import { cleanUpNow, runningLogs } from "../cleanup/logs.ts"
import { topicNamed } from "../contents.ts"
import type { Caught } from "../exchange.ts"
import type { Ports } from "../ports.ts"
import { refuse } from "../usage.ts"
import { chosenError } from "./errors.ts"
import { electUnclean, moveCoordinator, moveLeader } from "./leaders.ts"
import { cut, heal, holdBack, holdLeader, isolateController, release } from "./network.ts"
import { crash, crashController, loseDisk, restart, restartController, shutDown } from "./processes.ts"
import { idOf, type Scene } from "./scene.ts"
import type { Causes, Target } from "./target.ts"
import { expireBroker, expireMember, expireTransaction } from "./timeouts.ts"
import { type Faults, moments } from "./types.ts"
import { clusterUsages } from "./usages.ts"

const causes: Causes<Faults, Scene> = {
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
export const clusterTarget = (scene: Scene, { watchers, offered }: Ports): Target<Caught> => ({
  node: "broker",
  host: scene.server,
  scene,
  causes,
  usages: clusterUsages,
  watchers,
  apis: [...new Set(["Produce", ...offered.keys()])],
  moments,
  argumentIn: (placeholder, word, it) => argumentIn(scene, placeholder, word, it),
  codeOf: chosenError,
})

/** A partition is two arguments. `it` is the broker that received the request. */
function argumentIn(scene: Scene, placeholder: string | undefined, word: string, it: number | undefined): unknown {
  switch (placeholder) {
    case "PEER":
      return word === "controller" || word === "clients" ? word : argumentIn(scene, "BROKER", word, it)
    case "BROKER":
      return (word === "it" && it) || idOf(scene, "broker", word)
    case "CONTROLLER":
      return idOf(scene, "controller", word)
    case "PARTITION": {
      const [, topic, index] =
        /^(.+)[-:](\d+)$/.exec(word) ?? refuse(`expected a partition such as orders-0, found ${word}`)
      return [topic, Number(index)]
    }
    default:
      return word
  }
}

function compact({ server }: Scene, topic: string): undefined {
  for (const log of runningLogs(server, topicNamed(server, topic))) cleanUpNow(log)
  server.store.tidy()
}

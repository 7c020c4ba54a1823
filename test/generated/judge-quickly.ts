import { newJudge } from "../../src/judge/by-model/judge.ts"
import { newEventReader } from "../../src/judge/read/event-reader.ts"
import { zooKeeperDefinition } from "../../src/judge/zookeeper/definition.ts"
import type { ZooKeeperEvent } from "./zookeeper-history.ts"

/** The verdict on a history of ZooKeeper, without the search for what matters, which takes longer. */
export function verdictOn([header, ...events]: readonly ZooKeeperEvent[]): "allowed" | "violated" | "undecided" {
  const reader = newEventReader(zooKeeperDefinition, { name: "history" })
  const judge = newJudge(zooKeeperDefinition, zooKeeperDefinition.settings.parse(header?.config))
  for (const [index, event] of events.entries()) {
    for (const line of reader.read(event, index + 2))
      if (judge.add(line as Parameters<typeof judge.add>[0]) !== undefined) return "violated"
  }
  return judge.undecided().length > 0 ? "undecided" : "allowed"
}

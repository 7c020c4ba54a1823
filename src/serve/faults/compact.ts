import { cleanUpNow, runningLogs } from "../cleanup/logs.ts"
import { topicNamed } from "../contents.ts"
import type { Scene } from "./scene.ts"

export function compact({ server }: Scene, topic: string): undefined {
  for (const log of runningLogs(server, topicNamed(server, topic))) cleanUpNow(log)
  server.store.tidy()
}

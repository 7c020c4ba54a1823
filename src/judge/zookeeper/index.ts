import { judgedByModel } from "../by-model/model-checker.ts"
import { zooKeeperDefinition } from "./definition.ts"

export const zooKeeperHistories = judgedByModel(zooKeeperDefinition)

import { judgedByModel } from "../by-model/model-checker.ts"
import { kafkaDefinition } from "./definition.ts"

export const kafkaHistories = judgedByModel(kafkaDefinition)

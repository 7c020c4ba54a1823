import { judgedByModel } from "../by-model/model-checker.ts"
import { registerDefinition } from "./definition.ts"

export const registerHistories = judgedByModel(registerDefinition)

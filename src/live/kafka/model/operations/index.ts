import { askOf } from "../../../model/exchange.ts"
import type { LogOperations } from "./logs.ts"
import type { TopicOperations } from "./topics.ts"

/** The requests that the model can send, with the fields of their answers. */
export interface Operations extends LogOperations, TopicOperations {}

export const ask = askOf<Operations>()

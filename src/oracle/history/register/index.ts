import type { HistorySystem } from "../judged-system.ts"
import { newRegisterChecker } from "./checker.ts"
import { type RegisterEvent, type RegisterSettings, registerEvents } from "./events.ts"

export const registerHistories: HistorySystem<RegisterEvent, RegisterSettings> = {
  ...registerEvents,
  checker: newRegisterChecker,
}

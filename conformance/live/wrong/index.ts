import type { WrongServer } from "../wrong-server.ts"
import { wrongProtocol } from "./protocol.ts"

/** At least one for each rule of the Kafka model. */
export const wrongServers: readonly WrongServer[] = [...wrongProtocol]

import { QuorateError } from "../../src/support/errors.ts"

/** Rejects an option, a command or a fault. The message says what to do. */
export function refuse(message: string): never {
  throw new QuorateError("USAGE", message)
}

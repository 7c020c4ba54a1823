import type { Subject } from "../subject.ts"
import { idempotence } from "./idempotence.ts"
import { oracle } from "./oracle.ts"
import { records } from "./records.ts"
import { kip890, transactions } from "./transactions.ts"

/** By the names that `--subject` takes. */
export const subjects: Readonly<Record<string, Subject>> = {
  oracle,
  records,
  idempotence,
  transactions,
  kip890,
}

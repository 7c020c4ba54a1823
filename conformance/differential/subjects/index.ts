import type { DifferentialSubject } from "../subject.ts"
import { cluster } from "./cluster.ts"
import { compaction } from "./compaction.ts"
import { groupSubjects } from "./groups/index.ts"
import { idempotence } from "./idempotence.ts"
import { operator } from "./operator.ts"
import { oracle } from "./oracle.ts"
import { records } from "./records.ts"
import { settings } from "./settings.ts"
import { topics } from "./topics.ts"
import { kip890, transactions } from "./transactions.ts"

/** By the names that `--subject` takes. */
export const subjects: Readonly<Record<string, DifferentialSubject>> = {
  oracle,
  cluster,
  topics,
  settings,
  records,
  idempotence,
  transactions,
  kip890,
  compaction,
  operator,
  ...groupSubjects,
}

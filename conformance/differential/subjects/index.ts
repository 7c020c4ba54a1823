import type { Subject } from "../subject.ts"
import { records } from "./records.ts"

/** By the names that `--subject` takes. */
export const subjects: Readonly<Record<string, Subject>> = {
  records,
}

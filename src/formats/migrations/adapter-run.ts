// The saved runs of adapters, as 0.6.0 and earlier wrote them.

import type { Migration } from "../stored/open.ts"

/**
 * Format 2 only adds keys, so the data stays as it is. One of them is `symptom`, which narrows a known failure. A run
 * of format 1 lacks it, and so stands for every failure of its rule.
 */
export const adapterRunMigrations: readonly Migration[] = [(old) => old]

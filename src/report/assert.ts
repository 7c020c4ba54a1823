import { maskSecrets } from "../support/secrets/known.ts"
import { markOf } from "./decide.ts"
import type { Report } from "./report.ts"

/** Returns a report that passes, and throws on ✗ and on ?. The error has the report as its `cause`. */
export function assertPass<R extends Pick<Report, "verdict">>(report: R, describe: (report: R) => string): R {
  if (markOf(report.verdict) === "✓") return report
  throw new Error(maskSecrets(describe(report)), { cause: report })
}

import { DescendantTracker, hasProcessTable } from "../../../src/support/processes/descendants.ts"
import { startOrphanGuard } from "../../../src/support/processes/orphan-guard.ts"
import { formatList } from "../../../src/support/text.ts"
import type { TemplateOptions } from "../options/placeholders.ts"
import { findInheritedAddresses } from "../options/placeholders.ts"
import { createApplicationMask, maskError, maskReport } from "../options/secrets.ts"
import type { ChaosOptions } from "../options/types.ts"
import type { ProgressCallback } from "./finished-run.ts"

/* Protects the user's machine and secrets during a check. */

interface GuardedSetup extends TemplateOptions {
  readonly zookeeper?: number
  readonly onFailure?: ((failure: never) => void) | undefined
  readonly onProgress?: ProgressCallback | undefined
}

/** A test suite may run hundreds of checks in one process. */
const warnedVariables = new Set<string>()

/** Warns once of each variable. Only names are given, because the values may have passwords. */
export function warnOfInheritedAddresses(
  { env = {}, zookeeper }: Pick<ChaosOptions, "env"> & { readonly zookeeper?: number | undefined },
  warn: (message: string) => void,
): void {
  const names = findInheritedAddresses(env, zookeeper !== undefined).filter((name) => !warnedVariables.has(name))
  if (names.length === 0) return
  for (const name of names) warnedVariables.add(name)
  warn(
    `the application inherits ${formatList(names)}, which may point to a real cluster. Unset each, or override it with --env`,
  )
}

/**
 * Runs a check, kills every process that it has left behind, and masks secrets in all that it reports. Masking comes
 * after the verdict, so it cannot change that.
 */
export async function withSafeguards<Setup extends GuardedSetup, Report>(
  setup: Setup,
  check: (setup: Setup) => Promise<Report>,
): Promise<Report> {
  warnOfInheritedAddresses(setup, (message) => process.emitWarning(message, "QuorateWarning"))
  const { onFailure, onProgress } = setup
  const mask = createApplicationMask(setup)
  const descendants = new DescendantTracker()
  // On Linux, the guard kills the check's processes even if Node itself is killed. It finds them by an inherited
  // variable, the `marker`. The empty string says that it has no folder to remove.
  const guard = hasProcessTable ? startOrphanGuard("", descendants.marker) : undefined
  try {
    const report = await check({
      ...setup,
      env: { ...setup.env, ...descendants.env },
      onFailure: onFailure && ((failure: never) => onFailure(maskReport(failure, mask))),
      onProgress: onProgress && ((...[line, ...rest]: Parameters<ProgressCallback>) => onProgress(mask(line), ...rest)),
    })
    return maskReport(report, mask)
  } catch (error) {
    throw maskError(error, mask)
  } finally {
    descendants.kill()
    await guard?.close()
  }
}

import type { KraftCluster, MetadataImage } from "../../src/model/kraft/index.ts"

/** The newest metadata before and after a step. */
export interface MetadataChange {
  readonly was: MetadataImage
  readonly is: MetadataImage
}

/**
 * What a controller has decided in a step, or null if it has decided nothing. A new controller can lack the records that were not
 * committed. Its metadata then differs, but not by a decision.
 */
export function findMetadataChange(before: KraftCluster, after: KraftCluster): MetadataChange | null {
  const was = before.metadataLog.versions.at(-1)
  const is = after.metadataLog.versions.at(-1)
  if (!was || !is || was.metadata === is.metadata) return null
  if (was.offset > before.metadataLog.committed && before.controller.epoch !== after.controller.epoch) return null
  return { was: was.metadata, is: is.metadata }
}

import type { Checkpoint } from "../../engine/index.ts"
import { QuorateError } from "../../support/errors.ts"
import type { Host } from "./host.ts"
import type { CheckOptions } from "./options.ts"

/** The file in which a search saves itself. */
export interface SavedIn {
  readonly file: string
  /** Whether a search can continue from the file, if only from an earlier save. */
  readonly resumable: boolean
  /** Why the last save failed, or null. */
  readonly failure: string | null
}

/** The saving of a search, which goes on where a save fails. */
interface Saving {
  readonly checkpoint: Checkpoint
  result(): SavedIn
}

/**
 * Saves a search in the file that the user has named, if any. A search of an hour must not end because a disk is full for a
 * minute. So the first failure is only a warning, and the search tries again when the next save is due.
 */
export function savingIn(host: Host, { checkpoint: file, checkpointEvery = 60 }: CheckOptions): Saving | undefined {
  const place = file === undefined ? undefined : host.checkpoint?.(file, checkpointEvery)
  if (file === undefined || place === undefined) return undefined
  let hasWarned = false
  let resumable = place.load !== undefined
  let failure: string | null = null

  function warn(message: string): void {
    if (hasWarned) return
    hasWarned = true
    host.status("")
    host.err(`note: ${message}. This does not end the search`)
  }

  return {
    checkpoint: {
      ...place,
      save(parts) {
        try {
          place.save(parts)
          failure = null
          resumable = true
        } catch (error) {
          if (!(error instanceof QuorateError && error.code === "FILE")) throw error
          failure = error.message
          warn(failure)
        }
      },
    },
    result: () => ({ file, resumable, failure }),
  }
}

/** The baseline of the traces that this version writes. */
export const newestBaseline = "defaults-2026"

/** What the `config` of a trace can build on. `format-1` is for files from before baselines, and `none` for a user's model. */
export const baselineNames = [newestBaseline, "format-1", "none"] as const

export type BaselineName = (typeof baselineNames)[number]

// The trace of a bug names that bug in `says`. Stored files have this form, so it is part of the format.

export const describeTracedBug = ({ id, says }: { readonly id: string; readonly says: string }): string =>
  `${id}: ${says}`

/** The id in the `says` of a bug's trace. Any other trace may begin alike, so look the id up. */
export const findTracedBugId = (says = ""): string | undefined => /^([\w-]+): /.exec(says)?.[1]

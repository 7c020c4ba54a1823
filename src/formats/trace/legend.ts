import type { Story } from "../../engine/index.ts"

/** The legend for a trace that ends in this state, without the terms that the trace never shows. */
export function selectLegend<S>(story: Story<S> | undefined, end: S): string | undefined {
  if (story?.legend === undefined) return undefined
  const needless = story.needlessLegend?.(end) ?? []
  return needless.reduce((legend, sentence) => legend.replace(`${sentence} `, "").replace(sentence, ""), story.legend)
}

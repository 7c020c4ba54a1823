import { drawNodeDiagram } from "../../adapters/nodes/report/diagram.ts"
import type { AdapterReport } from "../../adapters/result/finished-run.ts"
import { formatMermaid } from "../../formats/picture/mermaid.ts"
import { renderSvg } from "../../formats/picture/svg.ts"
import type { Io } from "../io.ts"
import { writePages } from "../print/page-file.ts"
import type { TraceOutputFormat } from "../print/picture-options.ts"

/** For `--svg`, `--mermaid` and `--html`. */
export function drawCounterexample(
  { violations: [difference] }: AdapterReport,
  form: TraceOutputFormat,
  html: string | undefined,
  io: Io,
): void {
  // A violation is a difference between the implementation and the model. Only the subject `nodes` has messages to
  // draw.
  if (difference?.run.subject !== "nodes") {
    io.err(`note: --${form ?? "html"}: no rule is violated, so there is nothing to draw`)
    return
  }
  const { rule, explanation, detail, timeline, file = "" } = difference
  const picture = drawNodeDiagram(
    difference.run.events,
    timeline.filter((row) => "nodes" in row),
  )
  const caption = { says: explanation, isBroken: true, verdict: "✗ violated" }
  const { says, verdict } = caption
  if (form) io.out((form === "svg" ? renderSvg : formatMermaid)(picture, caption))
  writePages(
    html,
    [{ kind: "adapter", title: rule, says, verdict, notes: detail ? [detail] : [], source: file, picture }],
    io,
  )
}

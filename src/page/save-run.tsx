import type { ExplorerRun, ExplorerViolation } from "../formats/picture/explorer.ts"
import type { TracePage } from "./page-data.ts"

interface SaveRunProps {
  readonly page: TracePage
  readonly run: ExplorerRun
  readonly broken: readonly ExplorerViolation[]
}

/** JSON with a line for each key, and for each step. */
function jsonText(trace: object): string {
  const text = (value: unknown): string =>
    Array.isArray(value) ? `[${value.map((step) => `\n    ${JSON.stringify(step)}`)}\n  ]` : JSON.stringify(value)
  const parts = Object.entries(trace).filter(([, value]) => value !== undefined)
  return `{${parts.map(([key, value]) => `\n  "${key}": ${text(value)}`)}\n}\n`
}

/** Saves a run as a trace, which `quorate replay` reads: YAML includes JSON. */
export function SaveRun({ page: { model, stored }, run, broken }: SaveRunProps) {
  const save = (): void => {
    const property = broken[0]?.name ?? model.property
    const trace = { property, model: model.system, ...stored, found: { by: "hand" }, ...run }
    const link = document.createElement("a")
    link.href = URL.createObjectURL(new Blob([jsonText(trace)], { type: "application/json" }))
    link.download = `${property}.yaml`
    link.click()
    URL.revokeObjectURL(link.href)
  }
  return (
    <button type="button" onClick={save} title="A file for quorate replay">
      Save as a trace
    </button>
  )
}

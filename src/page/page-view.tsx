import { AdapterView } from "./adapter-page.tsx"
import { HistoryView } from "./history-page.tsx"
import type { ExplorerFactory } from "./own-run/use-run.ts"
import type { PageData } from "./page-data.ts"
import { PlanView } from "./plan-page.tsx"
import { TraceView } from "./trace-page.tsx"

/** The view for each kind of page. */
export function PageView({
  page,
  createExplorer,
}: {
  readonly page: PageData
  readonly createExplorer?: ExplorerFactory
}) {
  if (page.kind === "adapter") return <AdapterView page={page} />
  if (page.kind === "plan") return <PlanView page={page} />
  return page.kind === "trace" ? <TraceView page={page} createExplorer={createExplorer} /> : <HistoryView page={page} />
}

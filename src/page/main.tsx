import { hydrate } from "preact"
import { renderToString } from "preact-render-to-string"
import chaosStyle from "./chaos/style.css"
import { ChaosView } from "./chaos/view.tsx"
import { HistoryView } from "./history-page.tsx"
import type { PageData } from "./page-data.ts"
import style from "./style.css"
import { SurviveView } from "./survive-page.tsx"
import { TestView } from "./test-page.tsx"
import { TraceView } from "./trace-page.tsx"

function view(page: PageData) {
  if (page.kind === "chaos") return <ChaosView page={page} />
  if (page.kind === "test") return <TestView page={page} />
  if (page.kind === "survive") return <SurviveView page={page} />
  return page.kind === "trace" ? <TraceView page={page} /> : <HistoryView page={page} />
}

// The command line draws the page once, so that it can be read without scripts. A browser then takes over.
if (typeof document === "undefined")
  Object.assign(globalThis, {
    styleOf: (kind: PageData["kind"]): string => (kind === "chaos" ? style + chaosStyle : style),
    draw: (page: string): string => renderToString(view(JSON.parse(page) as PageData)),
  })
else {
  const [root, data] = ["page", "data"].map((id) => document.getElementById(id))
  if (root && data) hydrate(view(JSON.parse(data.textContent ?? "") as PageData), root)
}

import { renderToString } from "preact-render-to-string"
import chaosStyle from "../../tools/chaos/page/style.css"
import layout from "./layout.css"
import type { PageData, RenderedPage } from "./page-data.ts"
import { PageView } from "./page-view.tsx"
import style from "./style.css"

/** Renders a page in the command, so that it can be read without scripts. It takes the JSON that the browser gets too. */
export function renderPage(json: string): RenderedPage {
  const page = JSON.parse(json) as PageData
  return {
    html: renderToString(<PageView page={page} />),
    style: style + (page.kind === "chaos" ? chaosStyle : layout),
  }
}

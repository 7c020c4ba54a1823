import type { VNode } from "preact"
import { renderToString } from "preact-render-to-string"
import layout from "./layout.css"
import type { RenderedPage } from "./page-data.ts"
import style from "./style.css"

/**
 * Returns a function that renders a page in the command, so that it can be read without scripts. That function takes the same JSON
 * as the browser, so both draw the same view.
 */
export const newRenderer =
  <Page>(draw: (page: Page) => VNode, ownLayout = layout) =>
  (json: string): RenderedPage => ({ html: renderToString(draw(JSON.parse(json))), style: style + ownLayout })

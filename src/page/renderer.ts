import type { VNode } from "preact"
import { renderToString } from "preact-render-to-string"
import layout from "./layout.css"
import type { RenderedPage } from "./page-data.ts"
import style from "./style.css"

/** Renders a page in the command, so that it can be read without scripts. The result takes the JSON that the browser gets too. */
export const newRenderer =
  <Page>(draw: (page: Page) => VNode, ownLayout = layout) =>
  (json: string): RenderedPage => ({ html: renderToString(draw(JSON.parse(json))), style: style + ownLayout })

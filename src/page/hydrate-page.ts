import { hydrate, type VNode } from "preact"

/** Makes the page that the command has rendered interactive. */
export function hydratePage<Page>(draw: (page: Page) => VNode): void {
  // The HTML file has the rendered view in the element `page`, and the JSON that it was rendered from in `data`.
  const root = document.getElementById("page")
  const json = document.getElementById("data")?.textContent
  if (root && json) hydrate(draw(JSON.parse(json)), root)
}

import { hydrate, type VNode } from "preact"

/** Makes the page that the command has rendered interactive. */
export function hydratePage<Page>(draw: (page: Page) => VNode): void {
  const root = document.getElementById("page")
  const json = document.getElementById("data")?.textContent
  if (root && json) hydrate(draw(JSON.parse(json)), root)
}

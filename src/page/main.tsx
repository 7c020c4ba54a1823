// Runs in the browser, and makes the page that the command has rendered interactive.
import { hydrate } from "preact"
import type { PageData } from "./page-data.ts"
import { PageView } from "./page-view.tsx"

const root = document.getElementById("page")
const json = document.getElementById("data")?.textContent
if (root && json) hydrate(<PageView page={JSON.parse(json) as PageData} />, root)

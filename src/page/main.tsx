// Runs in the browser.

import { config as zodConfig } from "zod"
import { hydratePage } from "./hydrate-page.ts"
import type { ExplorerFactory } from "./own-run/use-run.ts"
import type { PageData } from "./page-data.ts"
import { PageView } from "./page-view.tsx"

// The page's Content Security Policy forbids `eval` and `new Function`, with which zod would compile its schemas.
zodConfig({ jitless: true })

/** With `require`, the bundle sets up the models only when a reader wants to run one, so the page opens sooner. */
const createExplorer: ExplorerFactory = (page) =>
  (require("./own-run/explorer.ts") as typeof import("./own-run/explorer.ts")).createExplorer(page)

hydratePage((page: PageData) => <PageView page={page} createExplorer={createExplorer} />)

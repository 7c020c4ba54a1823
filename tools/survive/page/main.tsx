// Runs in the browser.
import { hydratePage } from "../../../src/page/hydrate-page.ts"
import type { SurvivePage } from "./data.ts"
import { SurviveView } from "./view.tsx"

hydratePage((page: SurvivePage) => <SurviveView page={page} />)

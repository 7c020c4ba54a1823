import { newRenderer } from "../../../src/page/renderer.ts"
import type { SurvivePage } from "./data.ts"
import { SurviveView } from "./view.tsx"

export const renderPage = newRenderer((page: SurvivePage) => <SurviveView page={page} />)

import { newRenderer } from "../../../src/page/renderer.ts"
import type { ChaosPage } from "./data.ts"
import layout from "./style.css"
import { ChaosView } from "./view.tsx"

export const renderPage = newRenderer((page: ChaosPage) => <ChaosView page={page} />, layout)

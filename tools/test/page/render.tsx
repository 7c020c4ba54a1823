import { newRenderer } from "../../../src/page/renderer.ts"
import type { TestPage } from "./data.ts"
import { TestView } from "./view.tsx"

export const renderPage = newRenderer((page: TestPage) => <TestView page={page} />)

import type { PageData } from "./page-data.ts"
import { PageView } from "./page-view.tsx"
import { newRenderer } from "./renderer.ts"

export const renderPage = newRenderer((page: PageData) => <PageView page={page} />)

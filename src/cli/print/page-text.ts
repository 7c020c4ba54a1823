import { execFileSync } from "node:child_process"
import { createHash } from "node:crypto"
import { existsSync, readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import type { PageData, RenderedPage } from "../../page/page-data.ts"
import { cached } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { escapeMarkup } from "../../support/markup.ts"
import { packageRoot } from "../../support/package-root.ts"
import { maskSecrets } from "../../support/secrets/known.ts"
import { maskData } from "../../support/secrets/mask.ts"

/** What `scripts/bundle-page.js` builds. */
interface PageCode {
  /** Undefined for a page that needs no script, because it is only read. */
  readonly browserScript: string | undefined
  readonly renderPage: (json: string) => RenderedPage
}

/** The data of a page of the core, or of a tool. */
export type Page = PageData | { readonly kind: string; readonly title: string }

const loaded = new Map<string, PageCode>()

/**
 * A page that needs no other file and no network. Its Content Security Policy lets a browser run only our own script,
 * so no text of a trace or a history could run as code, even if it got past the escaping. `tool` names the tool that
 * has the view of this page, if the core does not.
 */
export function renderPage(page: Page, tool = ""): string {
  const data = maskData(page, maskSecrets)
  const { browserScript, renderPage } = cached(loaded, tool, () => loadPageCode(tool))
  const json = JSON.stringify(data).replaceAll("<", "\\u003c")
  const { html, style } = renderPage(json)
  const scripts = `<script type="application/json" id="data">${json}</script>\n<script>${browserScript}</script>\n`
  const policy = `default-src 'none'; script-src ${browserScript === undefined ? "'none'" : hashOf(browserScript)}; style-src ${hashOf(style)}; base-uri 'none'; form-action 'none'`
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${escapeMarkup(data.title)}</title>
<style>${style}</style>
</head>
<body>
<div id="page">${html}</div>
${browserScript === undefined ? "" : scripts}</body>
</html>
`
}

const hashOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`

function loadPageCode(tool: string): PageCode {
  buildInClone(tool)
  const folder = join(packageRoot, "dist/page", tool)
  const { renderPage } = createRequire(import.meta.url)(join(folder, "render.cjs"))
  const script = join(folder, "browser.js")
  return { renderPage, browserScript: existsSync(script) ? readFileSync(script, "utf8") : undefined }
}

/** A package has the page's code ready, and a clone builds it from its current sources. */
function buildInClone(tool: string): void {
  const bundler = join(packageRoot, "scripts/bundle-page.js")
  if (!existsSync(bundler)) return
  try {
    execFileSync(process.execPath, [bundler, tool], { stdio: "pipe" })
  } catch (error) {
    throw new QuorateError("FILE", `the page cannot be built: run npm ci in ${packageRoot} first`, { cause: error })
  }
}

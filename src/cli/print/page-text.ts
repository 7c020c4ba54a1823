import { execFileSync } from "node:child_process"
import { createHash } from "node:crypto"
import { existsSync, readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import type { PageData, RenderedPage } from "../../page/page-data.ts"
import { QuorateError } from "../../support/errors.ts"
import { packageRoot } from "../../support/package-root.ts"
import { maskSecrets } from "../../support/secrets/known.ts"
import { maskData } from "../../support/secrets/mask.ts"

/** What `scripts/bundle-page.js` builds. */
interface PageCode {
  readonly browserScript: string
  readonly renderPage: (json: string) => RenderedPage
}

let known: PageCode | undefined

/**
 * A page that needs no other file and no network. Its policy lets a browser run our code only, so nothing in a trace or a
 * history could, even if it got past the escaping.
 */
export function renderPage(page: PageData): string {
  const data = maskData(page, maskSecrets)
  known ??= loadPageCode()
  const { browserScript, renderPage } = known
  const json = JSON.stringify(data).replaceAll("<", "\\u003c")
  const { html, style } = renderPage(json)
  // The page of a test is only read, so it needs neither the code nor the models in it.
  const isStatic = data.kind === "test" || data.kind === "chaos"
  const scripts = `<script type="application/json" id="data">${json}</script>\n<script>${browserScript}</script>\n`
  const policy = `default-src 'none'; script-src ${isStatic ? "'none'" : hashOf(browserScript)}; style-src ${hashOf(style)}; base-uri 'none'; form-action 'none'`
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${escapeHtml(data.title)}</title>
<style>${style}</style>
</head>
<body>
<div id="page">${html}</div>
${isStatic ? "" : scripts}</body>
</html>
`
}

const hashOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`

const escapeHtml = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;")

function loadPageCode(): PageCode {
  buildInClone()
  const { renderPage } = createRequire(import.meta.url)(join(packageRoot, "dist/page/render.cjs"))
  return { renderPage, browserScript: readFileSync(join(packageRoot, "dist/page/browser.js"), "utf8") }
}

/** A package has the page's code ready, and a clone builds it from its current sources. */
function buildInClone(): void {
  const bundler = join(packageRoot, "scripts/bundle-page.js")
  if (!existsSync(bundler)) return
  try {
    execFileSync(process.execPath, [bundler], { stdio: "pipe" })
  } catch (error) {
    throw new QuorateError("FILE", `the page cannot be built: run npm ci in ${packageRoot} first`, { cause: error })
  }
}

import { execFileSync } from "node:child_process"
import { createHash } from "node:crypto"
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { createContext, runInContext } from "node:vm"
import { brotliDecompressSync, gzipSync } from "node:zlib"
import type { PageData } from "../../page/page-data.ts"
import { QuorateError } from "../../support/errors.ts"
import { packageRoot } from "../../support/package-root.ts"

/** What the page's code offers outside a browser. */
interface PageCode {
  readonly code: string
  readonly loader: string
  readonly styleOf: (kind: PageData["kind"]) => string
  /** The page as HTML, where every text stays a text. */
  readonly draw: (data: string) => string
}

/** A page has its code compressed, which halves its size. The policy checks the hash of the unpacked code too. */
const loaderOf = (code: string): string => `
const loader = document.currentScript
const bytes = Uint8Array.from(atob("${gzipSync(code).toString("base64")}"), (byte) => byte.charCodeAt(0))
new Response(new Response(bytes).body.pipeThrough(new DecompressionStream("gzip"))).text()
  .then((text) => loader.replaceWith(Object.assign(document.createElement("script"), { id: "code", text })))
`

let known: PageCode | undefined

/**
 * A page that needs no other file and no network. Its policy lets a browser run our code only, so nothing in a trace or a
 * history could, even if it got past the escaping.
 */
export function pageText(data: PageData): string {
  known ??= pageCode()
  const { code, loader, styleOf, draw } = known
  const style = styleOf(data.kind)
  const json = JSON.stringify(data).replaceAll("<", "\\u003c")
  // The page of a test is only read, so it needs neither the code nor the models in it.
  const isStatic = data.kind === "test" || data.kind === "chaos"
  const scripts = `<script type="application/json" id="data">${json}</script>\n<script>${loader}</script>\n`
  const policy = `default-src 'none'; script-src ${isStatic ? "'none'" : [loader, code].map(hashOf).join(" ")}; style-src ${hashOf(style)}; base-uri 'none'; form-action 'none'`
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${escaped(data.title)}</title>
<style>${style}</style>
</head>
<body>
<div id="page">${draw(json)}</div>
${isStatic ? "" : scripts}</body>
</html>
`
}

const hashOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`

const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;")

function pageCode(): PageCode {
  const code = bundle()
  const context = createContext({ TextEncoder, TextDecoder, structuredClone, URL })
  runInContext(code, context)
  return { code, loader: loaderOf(code), ...(context as Pick<PageCode, "styleOf" | "draw">) }
}

/** The code of the page, with the engine and the models. A package has it ready, and a clone bundles its current sources. */
function bundle(): string {
  const bundler = join(packageRoot, "scripts/bundle-page.js")
  if (!existsSync(bundler)) return brotliDecompressSync(readFileSync(join(packageRoot, "dist/page.js.br"))).toString()
  try {
    return execFileSync(process.execPath, [bundler, "--print"], {
      encoding: "utf8",
      maxBuffer: 64 * 1024 * 1024,
      stdio: ["ignore", "pipe", "pipe"],
    })
  } catch (error) {
    throw new QuorateError("FILE", `the page cannot be built: run npm ci in ${packageRoot} first`, { cause: error })
  }
}

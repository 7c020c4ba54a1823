// The threads whose start counts most are built as scripts, for `src/cli/start/load-thread.ts`. A script includes the packages
// that every run needs, because Node takes longer to load their hundreds of modules than most commands take for their work.
import { readdirSync, readFileSync } from "node:fs"
import { basename, join } from "node:path"
import { fileURLToPath } from "node:url"
import { build } from "esbuild"
import { compressed } from "./compressed.js"
import { oneLanguage } from "./one-language.js"

const threads = ["check-worker", "judge-worker"]

/** Keeps a script small and flat. esbuild would wrap each module that an `import()` reaches in a function, and keep all of it. */
const onlyUsedCode = {
  name: "only-used-code",
  setup({ onResolve, onLoad }) {
    // `replay --real` runs in the general thread.
    onResolve({ filter: /^\.\/real\.ts$/ }, ({ kind }) => (kind === "dynamic-import" ? { external: true } : undefined))
    // The same code as ES modules.
    onResolve({ filter: /^yaml$/ }, () => ({
      path: fileURLToPath(new URL("browser/index.js", import.meta.resolve("yaml/package.json"))),
    }))
    // esbuild keeps all of a package for these forms of import.
    onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8")
        .replace('import { z } from "zod"', 'import * as z from "zod"')
        .replace('import fc from "fast-check"', 'import * as fc from "fast-check"'),
      loader: "ts",
    }))
  },
}

/** ASCII needs no decoding, and half of the memory. esbuild leaves other characters in regular expressions and comments. */
const inAscii = (code) =>
  code.replaceAll(/[\u0080-\uffff]/g, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`)

/** The licences of the packages among the inputs of a build. */
function licences({ inputs }, root) {
  const folders = new Set(
    Object.keys(inputs).flatMap((path) => path.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []),
  )
  return [...folders].toSorted().map((folder) => {
    const file = readdirSync(join(root, folder)).find((name) => /^licen[cs]e/i.test(name))
    const text = readFileSync(join(root, folder, file), "utf8").replaceAll("©", "(c)")
    return `/* Includes ${basename(folder)}:\n\n${text}*/\n`
  })
}

async function buildScript(thread, options) {
  const root = options.absWorkingDir
  const { outputFiles, metafile } = await build({
    ...options,
    entryPoints: [`src/cli/${thread}.ts`],
    packages: "bundle",
    format: "cjs",
    supported: { "dynamic-import": false },
    define: { "import.meta.url": "scriptUrl" },
    banner: { js: '(function (require, scriptUrl, givenStartCache) { "use strict";' },
    footer: { js: "})" },
    plugins: [oneLanguage, onlyUsedCode],
    metafile: true,
  })
  const path = join(options.outdir, `src/cli/${thread}.cjs`)
  const contents = Buffer.from(inAscii([outputFiles[0].text, ...licences(metafile, root)].join("")))
  if (!options.minify) return { path, contents }
  return { path: `${path}.br`, contents: compressed(contents) }
}

/** Builds the scripts with these options of esbuild. */
export async function buildThreads(options) {
  return { outputFiles: await Promise.all(threads.map((thread) => buildScript(thread, options))) }
}

// Bundles the page of `--html`, with the models and the engine that run in it, to `dist/page.js.br`. With `--print` it writes
// the code to stdout instead: in a clone, the command line wants the current sources. `npm pack` has bundled in `prepack`.

import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { build, transformSync } from "esbuild"
import { compressed } from "./compressed.js"
import { oneLanguage } from "./one-language.js"

const pathOf = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url))

/** Nothing happens when a module of ours is loaded, so what the page does not use can be left out. */
const withoutUnused = {
  name: "without-unused",
  setup({ onResolve }) {
    onResolve({ filter: /^\.{1,2}\/.*\.tsx?$/ }, ({ path, resolveDir }) => ({
      path: join(resolveDir, path),
      sideEffects: false,
    }))
  },
}

/** The text that describes a setting or a choice. The page never shows it. */
const description = /(\.describe\(|\bchoice\(\s*\{[^}]*\},)\s*"(?:[^"\\]|\\.)*"(?=,?\s*\))/g

/** Nor does it show the text of a budget, the rules that an action cites, or Kafka's names for settings. */
const aboutNumber = /(\b(?:most|count|optionalBudget)\((?:\s*\d+,)*)\s*"(?:[^"\\]|\\.)*"(?=,?\s*\))/g
const unusedList = /\b(cites|knownSettings|newerFeatures): (?:\[[^[\]]*\]|\w+(?:\("\w+"\))?),(?=\n)/g

/** Makes the schemas smaller. esbuild keeps all of zod for `import { z }`, and only the parts in use for `import * as z`. */
const smallSchemas = {
  name: "small-schemas",
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8")
        .replace('import { z } from "zod"', 'import * as z from "zod"')
        .replace(aboutNumber, '$1""')
        .replace(unusedList, "")
        .replace(description, '$1""'),
      loader: "ts",
    }))
  },
}

/** Each of zod's schemas can turn itself into a JSON Schema, which the page never asks for. */
const withoutJsonSchema = {
  name: "without-json-schema",
  setup({ onLoad }) {
    onLoad({ filter: /zod.v4.core.(json-schema-processors|to-json-schema)\.js$/ }, ({ path }) => ({
      contents: [...readFileSync(path, "utf8").matchAll(/^export (?:const|function) (\w+)/gm)]
        .map(([, name]) => `export const ${name} = () => undefined`)
        .join("\n"),
    }))
  },
}

/** A page has its style twice: in its head, and in its code. */
const smallStyle = {
  name: "small-style",
  setup({ onLoad }) {
    onLoad({ filter: /\.css$/ }, ({ path }) => ({
      contents: transformSync(readFileSync(path), { loader: "css", minify: true }).code,
      loader: "text",
    }))
  },
}

const isPrinted = process.argv.includes("--print")
const { version } = JSON.parse(readFileSync(pathOf("package.json"), "utf8"))
const { outputFiles } = await build({
  entryPoints: [pathOf("src/page/main.tsx")],
  write: false,
  bundle: true,
  minify: true,
  target: "es2022",
  tsconfig: pathOf("src/page/tsconfig.json"),
  define: { "process.env.NODE_ENV": '"production"' },
  banner: { js: `/* quorate ${version} (Apache-2.0), with preact, zod, immer and fast-check (MIT) */` },
  plugins: [oneLanguage, withoutUnused, smallSchemas, withoutJsonSchema, smallStyle],
  logLevel: "warning",
})
if (isPrinted) process.stdout.write(outputFiles[0].text)
else writeFileSync(pathOf("dist/page.js.br"), compressed(outputFiles[0].text))

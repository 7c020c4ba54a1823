import { dirname } from "node:path"

/** A plugin for esbuild. zod brings its messages in fifty languages, and our bundles need only English. */
export const oneLanguage = {
  name: "one-language",
  setup({ onLoad }) {
    onLoad({ filter: /zod[\\/]v4[\\/]locales[\\/]index\.js$/ }, ({ path }) => ({
      contents: 'export { default as en } from "./en.js"',
      resolveDir: dirname(path),
    }))
  },
}

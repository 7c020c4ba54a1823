// Vitest's V8 provider reads a module through Vite, which rewrites it. But Node ran the file of `.compiled` as it is, so
// V8's offsets fit only that text. Its inline source map leads back to `src`.
import { readFile } from "node:fs/promises"
import v8 from "@vitest/coverage-v8"
import type { CoverageProviderModule } from "vitest/node"

export default {
  ...v8,
  async getProvider() {
    // Each test process loads this module too, and needs no provider.
    const { V8CoverageProvider } = await import("@vitest/coverage-v8/dist/provider.js")
    return new (class extends V8CoverageProvider {
      override async transformFile(path: string) {
        return { code: await readFile(path, "utf8"), map: null }
      }
    })()
  },
} satisfies CoverageProviderModule

// A module that imports "quorate" gets the command's own models and classes, and not a second copy.

let loadLibrary: (() => Promise<object>) | undefined

/** Only names the library, because most commands never load a module. */
export function shareLibrary(load: () => Promise<object>): void {
  loadLibrary = load
}

/** Call this before a user's module is imported. */
export async function provideSharedLibrary(): Promise<void> {
  if (loadLibrary === undefined) return
  const { provideLibrary } = await import("../../library/load-bundle.ts")
  provideLibrary(await loadLibrary())
}

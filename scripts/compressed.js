import { brotliCompressSync, constants } from "node:zlib"

/** Compresses a bundle that repeats much of the library. The highest quality would take most of the time of a build. */
export const compressed = (code) => brotliCompressSync(code, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } })

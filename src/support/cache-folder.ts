import { homedir } from "node:os"
import { join, resolve } from "node:path"

/** Quorate's folder in the user's cache. Everything in it is safe to delete. */
export function userCacheFolder(env: NodeJS.ProcessEnv = process.env): string {
  if (env.QUORATE_CACHE) return resolve(env.QUORATE_CACHE)
  return resolve(env.XDG_CACHE_HOME || join(homedir(), ".cache"), "quorate")
}

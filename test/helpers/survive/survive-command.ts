import { fileIn, quorate, toyRoot } from "../toy-io.ts"
import { combined } from "./operator-files.ts"

const root = toyRoot()
let folders = 0

/** Runs the command on some files. Those whose names begin with a dot or an underscore are only there. */
export function survive(files: Readonly<Record<string, string>> | string, ...words: readonly string[]) {
  folders += 1
  const paths = Object.entries(typeof files === "string" ? { input: files } : files).flatMap(([name, text]) => {
    const path = fileIn(root, `${folders}/${name}`, text)
    return /^[._]/.test(name) ? [] : [path]
  })
  const events = words.includes("--events") ? [] : ["--events", "1"]
  const result = quorate(root, ["survive", ...paths, ...events, ...words], { width: 1_000 })
  const row = (fails: string) => new RegExp(`^${fails}  +(.*)$`, "m").exec(result.out)?.[1]?.split(/ {2,}/)
  return { ...result, row, title: result.out.split("\n")[2] }
}

export const anyBroker = ["--require", "any broker"]
export const three = [combined, combined, combined]
export const minimum = "min.insync.replicas=2"

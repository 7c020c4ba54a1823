import type { ClusterInput } from "../../../src/deployment/files/setting.ts"
import { isToolOutput, ToolOutputs } from "../../../src/deployment/files/tools/outputs.ts"

/** The cluster that some outputs of tools show. Their files are called 1.txt, 2.txt and so on. */
export function shownBy(...texts: readonly string[]): ClusterInput {
  const outputs = new ToolOutputs()
  texts.forEach((text, index) => {
    if (!isToolOutput(text) || !outputs.read(text, `${index + 1}.txt`)) throw new Error("no output of a tool")
  })
  return outputs.described()
}

/** A text as a terminal shows it, with spaces up to each tab stop. */
export const spaced = (text: string): string =>
  text.replaceAll(/([^\t\n]*)\t/g, (_, before: string) => before + " ".repeat(8 - (before.length % 8)))

/** A text as a terminal of this width breaks it. */
export const wrapped = (text: string, width: number): string =>
  text.replaceAll(new RegExp(`.{${width}}(?=.)`, "g"), "$&\n")

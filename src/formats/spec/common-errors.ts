import { existsSync, readdirSync } from "node:fs"
import { join } from "node:path"
import * as z from "zod"
import { checkDocument } from "../../support/validate.ts"
import { readDocument } from "../../support/yaml/document.ts"

const text = z.string().min(1)
const commonErrorSchema = z.strictObject({ id: text, messages: z.array(text).min(1), cause: text, check: text })

/** An error whose usual cause is the configuration or the environment. In `messages`, `…` matches a few words. */
export type CommonError = z.infer<typeof commonErrorSchema>

/** The entries of `spec/errors`. */
export function readCommonErrors(root: string): readonly CommonError[] {
  const folder = join(root, "spec/errors")
  return (existsSync(folder) ? readdirSync(folder).sort() : [])
    .filter((file) => file.endsWith(".yaml"))
    .flatMap((file) => checkDocument(readDocument(join(folder, file)), z.array(commonErrorSchema)))
}

import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { systems } from "../properties/systems.ts"
import { historyLine } from "../src/judge/judge-history.ts"
import { jsonSchemas, schemaFolder, schemaText } from "../src/spec/json-schemas.ts"
import { packageRoot } from "../src/spec/package-root.ts"
import { traceSchema } from "../src/trace/trace.ts"

/** Writes the JSON Schemas: `npm run schema`. */
for (const [name, schema] of Object.entries(jsonSchemas(systems, traceSchema, historyLine())))
  writeFileSync(join(packageRoot, schemaFolder(name), name), schemaText(schema))

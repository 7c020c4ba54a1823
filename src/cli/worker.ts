import { systems } from "../../properties/systems.ts"
import { main } from "./main.ts"
import { compileQuickly, keepBytecode } from "./process/compiler.ts"
import { work } from "./process/worker-io.ts"

compileQuickly()
keepBytecode()
await work((argv, io) => main(argv, io, { systems }))

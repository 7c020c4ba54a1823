import { systems } from "../../properties/systems.ts"
import { main } from "./main.ts"
import { compileQuickly } from "./process/compiler.ts"
import { work } from "./process/worker-io.ts"

compileQuickly()
await work((argv, io) => main(argv, io, { systems }))

import { systems } from "../../properties/systems.ts"
import { compileQuickly } from "./compiler.ts"
import { main } from "./main.ts"
import { work } from "./worker-io.ts"

compileQuickly()
work((argv, io) => main(argv, io, { systems }))

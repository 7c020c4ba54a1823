// Once this file is imported, a module that imports "quorate" gets the command's own models and classes, and not a second copy.
import * as library from "../../index.ts"
import { provideLibrary } from "../../library/load-bundle.ts"

provideLibrary(library)

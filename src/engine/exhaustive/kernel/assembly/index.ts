// This folder is AssemblyScript. `npm run generate -- kernel` compiles it to ../binary.ts.
export { expand } from "./expand"
export { addInOrder, commit, insert, listFresh, numberSuccessors, represented } from "./insert"
export { judge } from "./judge"
export { repack } from "./repack"
export { fingerprint, split } from "./table"

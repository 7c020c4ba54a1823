import { sampledBugs, testSearches } from "./search.ts"

testSearches(sampledBugs)

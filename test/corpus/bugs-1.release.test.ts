import { selectShare, testSearches } from "./search.ts"

testSearches(selectShare(1))

import { testOrdinaryModels } from "./ordinary.ts"

testOrdinaryModels({ seed: 2, models: 200, statesMax: 3_000 })

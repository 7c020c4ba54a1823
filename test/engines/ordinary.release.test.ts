import { testOrdinaryModels } from "./ordinary.ts"

testOrdinaryModels({ seed: 2, models: 60, statesMax: 1_000 })

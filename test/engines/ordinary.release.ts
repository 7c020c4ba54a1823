import { testOrdinaryModels } from "./ordinary.ts"

testOrdinaryModels({ seed: 2, models: 100, statesMax: 2_000 })

import { testOrdinaryModels } from "./ordinary.ts"

testOrdinaryModels({ seed: 1, models: 20, statesMax: 150 })

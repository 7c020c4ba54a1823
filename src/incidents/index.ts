// The entry of this folder for the command line. `replay` and `check` load it only for the models that have events.
// README.md explains the folder.

export { adviseOnIncident } from "./advice/advice.ts"
export { explainImpossible } from "./events/reasons.ts"
export { listFindings } from "./judge/findings/find.ts"
export { listIncidentFindings, newIncidentBlamer } from "./judge/findings/of-incident.ts"
export { findLosses, listLossSteps } from "./judge/losses/loss-watch.ts"
export { loadIncident } from "./load.ts"
export { searchTimings } from "./timings/search.ts"
export { findSettingsLoss, runWeakScripts } from "./weak-settings.ts"

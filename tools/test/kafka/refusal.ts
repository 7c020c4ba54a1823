import { errorName } from "../../wire/kafka/errors.ts"

/** Errors that mean "nothing was done, ask again". */
const retriableErrors = [
  "COORDINATOR_LOAD_IN_PROGRESS",
  "COORDINATOR_NOT_AVAILABLE",
  "NOT_COORDINATOR",
  "CONCURRENT_TRANSACTIONS",
]

export const isRetriable = ({ error }: { readonly error?: string | undefined }): boolean =>
  retriableErrors.includes(error ?? "")

/** The rejection for the first code that is not 0. `toRejection(code) ?? { offset }` is a response for the model. */
export const toRejection = (...codes: readonly number[]): { readonly error: string } | undefined => {
  const code = codes.find((one) => one !== 0)
  return code === undefined ? undefined : { error: errorName(code) }
}

/** A property, wrong behaviour that violates it, and the smallest scenario that shows it. */
export interface PropertyMutant {
  readonly property: string
  /** The system with the wrong behaviour. */
  readonly system: string
  /** The system in which the property holds, if it is another one. Null if it holds in none. */
  readonly rightSystem?: string | null
  /** The wrong behaviour, in one sentence. */
  readonly wrong: string
  /** The configuration in which the property holds. */
  readonly config: MutantConfig
  /** The values that make the model wrong, by path, as `--set` takes them. */
  readonly set: Readonly<Record<string, string | number>>
  /** Set if random runs hardly ever find the violation. Then an exhaustive search is used. */
  readonly isRare?: true
}

export type MutantConfig = Readonly<Record<string, unknown>>

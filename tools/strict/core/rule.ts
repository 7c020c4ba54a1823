/** One thing that a healthy server does. */
export interface StrictRule {
  readonly name: string
  /**
   * Applications rely on a `guarantee`, so a server that violates one fails the test. A `convention` is how Kafka or ZooKeeper does
   * it, and a difference is only reported.
   */
  readonly kind: "guarantee" | "convention"
  readonly says: string
  /** A KIP, a page of the manual, or a method in the source of the real server. */
  readonly source: string
}

type Unnamed = Omit<StrictRule, "name">

export const guarantee = (says: string, source: string): Unnamed => ({ kind: "guarantee", says, source })

export const convention = (says: string, source: string): Unnamed => ({ kind: "convention", says, source })

/** Gives each rule the name that it stands under. */
export function defineRules<Name extends string>(
  rules: Readonly<Record<Name, Unnamed>>,
): Readonly<Record<Name, StrictRule>> {
  return Object.fromEntries(
    Object.entries<Unnamed>(rules).map(([name, rule]) => [name, { name, ...rule }]),
  ) as unknown as Record<Name, StrictRule>
}

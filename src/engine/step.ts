/** A step as a trace stores it: the name of the action, and its parameters. */
export interface Step {
  readonly action: string
  readonly choice: unknown
}

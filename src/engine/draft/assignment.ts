/**
 * What the running effect has done to its draft, which tells an accidental return value from a new state. `last` is the last value
 * that it assigned: an arrow function whose body is an assignment returns that.
 */
export const assignment: { last: unknown; hasChanged: boolean } = { last: undefined, hasChanged: false }

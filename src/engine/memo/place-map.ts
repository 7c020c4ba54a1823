import type { StatePlace } from "./place.ts"

/** A map from the places of one catalogue. It is cleared for each effect, which takes long with a `Map`. */
export class PlaceMap<T> {
  /** By id of the place: `round` if it has a value, and `-round` if that was deleted. */
  private readonly rounds: number[] = []
  private readonly values: (T | undefined)[] = []
  private listed: StatePlace[] = []
  private round = 1

  has({ id }: StatePlace): boolean {
    return id < this.rounds.length && this.rounds[id] === this.round
  }

  get(place: StatePlace): T | undefined {
    return this.has(place) ? this.values[place.id] : undefined
  }

  set(place: StatePlace, value: T): void {
    const { id } = place
    while (this.rounds.length <= id) {
      this.rounds.push(0)
      this.values.push(undefined)
    }
    if (Math.abs(this.rounds[id] as number) !== this.round) this.listed.push(place)
    this.rounds[id] = this.round
    this.values[id] = value
  }

  delete(place: StatePlace): boolean {
    if (!this.has(place)) return false
    this.rounds[place.id] = -this.round
    return true
  }

  /** The places that were set since `clear`, in that order. Those that were deleted are among them. */
  places(): readonly StatePlace[] {
    return this.listed
  }

  clear(): void {
    this.round += 1
    this.listed = []
  }
}

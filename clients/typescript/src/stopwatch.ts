/** Measures the age of something that must not be used for too long. */
export class Stopwatch {
  readonly #monotonic = performance.now();
  readonly #wall = Date.now();

  /** The monotonic clock stops while the machine sleeps, and the wall clock can be set back. */
  get elapsedMs(): number {
    return Math.max(performance.now() - this.#monotonic, Date.now() - this.#wall);
  }
}

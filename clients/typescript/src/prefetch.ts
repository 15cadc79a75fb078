import { Stopwatch } from "./stopwatch.js";

export interface PrefetchOptions {
  /** How many IDs to fetch ahead, up to 10,000; 100 by default. */
  batchSize?: number;
  /** When to discard buffered IDs, whose time or period grows stale; a minute by default. */
  maxAgeMs?: number;
}

const COUNT_MAX = 10_000;

/**
 * Serves IDs from memory. They are not ordered across sources, and unused ones are burned.
 *
 * Concurrent tasks can share a source. Its buffer is private, so it can't be copied to a worker
 * thread or child process; each creates its own.
 */
export class IdSource {
  readonly #fetch: (count: number) => Promise<string[]>;
  readonly #batchSize: number;
  readonly #maxAgeMs: number;
  readonly #buffer: { id: string; age: Stopwatch }[] = [];
  readonly #waiting: { resolve: (id: string) => void; reject: (error: unknown) => void }[] = [];
  #refilling = false;

  constructor(fetch: (count: number) => Promise<string[]>, options: PrefetchOptions) {
    const { batchSize = 100, maxAgeMs = 60_000 } = options;
    if (!Number.isInteger(batchSize) || batchSize < 1 || batchSize > COUNT_MAX) {
      throw new RangeError(`batchSize must be an integer from 1 to ${COUNT_MAX}, not ${batchSize}`);
    }
    if (!(maxAgeMs > 0)) throw new RangeError(`maxAgeMs must be above 0, not ${maxAgeMs}`);
    this.#fetch = fetch;
    this.#batchSize = batchSize;
    this.#maxAgeMs = maxAgeMs;
  }

  /** Takes an ID. If the buffer is empty, this waits for the next batch or its error. */
  next(): Promise<string> {
    let entry = this.#buffer.shift();
    while (entry && entry.age.elapsedMs >= this.#maxAgeMs) entry = this.#buffer.shift();
    if (entry) {
      // Only at exactly half, so that a failed refill isn't repeated for every ID that is left.
      if (this.#buffer.length === Math.floor(this.#batchSize / 2)) void this.#refill();
      return Promise.resolve(entry.id);
    }
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
      void this.#refill();
    });
  }

  async #refill(): Promise<void> {
    if (this.#refilling) return;
    this.#refilling = true;
    try {
      do {
        const age = new Stopwatch();
        const count = Math.min(this.#batchSize + this.#waiting.length, COUNT_MAX);
        for (const id of await this.#fetch(count)) {
          const waiter = this.#waiting.shift();
          if (waiter) waiter.resolve(id);
          else this.#buffer.push({ id, age });
        }
      } while (this.#waiting.length > 0);
    } catch (error) {
      for (const waiter of this.#waiting.splice(0)) waiter.reject(error);
    } finally {
      this.#refilling = false;
    }
  }
}

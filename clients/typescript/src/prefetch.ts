import { Stopwatch } from "./stopwatch.js";

export interface PrefetchOptions {
  /**
   * How many IDs to fetch ahead, up to 10,000. By default it is 100, but once a batch has expired
   * mostly unused, IDs are fetched only on demand until they are needed more often.
   */
  batchSize?: number;
  /** When to discard buffered IDs, whose time or period grows stale; a minute by default. */
  maxAgeMs?: number;
}

const COUNT_MAX = 10_000;

/** The first batch after a quiet period, which ends when callers need this many IDs in time. */
const BATCH_SIZE_MIN = 10;

interface Batch {
  age: Stopwatch;
  size: number;
  ids: string[];
}

/** Begins when a batch expires mostly unused, and counts the IDs that callers need. */
interface QuietPeriod {
  age: Stopwatch;
  fetched: number;
  /** This time doesn't count, or callers of a distant node could never take IDs fast enough. */
  fetchingMs: number;
}

interface Waiter {
  resolve: (id: string) => void;
  reject: (error: unknown) => void;
  /** The number of fetches that began before it. */
  fetchesBefore: number;
  end: number;
  timer?: NodeJS.Timeout;
}

/**
 * Serves IDs from memory. They are not ordered across sources, and unused ones are burned.
 *
 * Concurrent tasks can share a source. Its buffer is private, so it can't be copied to a worker
 * thread or child process; each creates its own.
 */
export class IdSource {
  readonly #fetch: (count: number) => Promise<string[]>;
  readonly #batchSizeMax: number;
  readonly #fixedSize: boolean;
  readonly #maxAgeMs: number;
  readonly #deadlineMs: number;
  readonly #batches: Batch[] = [];
  readonly #waiting: Waiter[] = [];
  #batchSize: number;
  #buffered = 0;
  #fetches = 0;
  #lastFetch = new Stopwatch();
  #refilling = false;
  #quiet: QuietPeriod | undefined;

  constructor(
    fetch: (count: number) => Promise<string[]>,
    options: PrefetchOptions,
    deadlineMs: number,
  ) {
    const { batchSize = 100, maxAgeMs = 60_000 } = options;
    if (!Number.isInteger(batchSize) || batchSize < 1 || batchSize > COUNT_MAX) {
      throw new RangeError(`batchSize must be an integer from 1 to ${COUNT_MAX}, not ${batchSize}`);
    }
    if (!(maxAgeMs > 0)) throw new RangeError(`maxAgeMs must be above 0, not ${maxAgeMs}`);
    this.#fetch = fetch;
    this.#batchSize = this.#batchSizeMax = batchSize;
    this.#fixedSize = options.batchSize !== undefined;
    this.#maxAgeMs = maxAgeMs;
    this.#deadlineMs = deadlineMs;
  }

  /** Takes an ID. If the buffer is empty, this waits for the next batch or its error. */
  next(): Promise<string> {
    const id = this.#take();
    if (id !== undefined) {
      // Only at exactly half, so that a failed refill isn't repeated for every ID that is left.
      if (!this.#quiet && this.#buffered === Math.floor(this.#batchSize / 2)) void this.#refill();
      return Promise.resolve(id);
    }
    return new Promise((resolve, reject) => {
      const end = performance.now() + this.#deadlineMs;
      this.#waiting.push({ resolve, reject, fetchesBefore: this.#fetches, end });
      void this.#refill();
    });
  }

  #take(): string | undefined {
    this.#discardSpent();
    const id = this.#batches[0]?.ids.shift();
    if (id !== undefined) this.#buffered--;
    return id;
  }

  /** Removes the batches that are empty or have expired. */
  #discardSpent(): void {
    for (let batch = this.#batches[0]; batch; batch = this.#batches[0]) {
      if (batch.ids.length > 0 && batch.age.elapsedMs < this.#maxAgeMs) return;
      this.#batches.shift();
      this.#buffered -= batch.ids.length;
      if (2 * batch.ids.length > batch.size && !this.#fixedSize) this.#beginQuietPeriod();
    }
  }

  #beginQuietPeriod(): void {
    this.#quiet = { age: new Stopwatch(), fetched: 0, fetchingMs: 0 };
  }

  async #refill(): Promise<void> {
    if (this.#refilling) return;
    this.#refilling = true;
    try {
      do {
        const count = Math.min(this.#countAhead() + this.#waiting.length, COUNT_MAX);
        const age = (this.#lastFetch = new Stopwatch());
        this.#fetches++;
        try {
          this.#receive(await this.#fetch(count), age);
        } catch (error) {
          this.#fail(error);
        }
      } while (this.#waiting.length > 0);
    } finally {
      this.#refilling = false;
    }
  }

  /** Returns how many IDs to fetch besides those that callers wait for. */
  #countAhead(): number {
    if (this.#quiet && this.#quiet.age.elapsedMs - this.#quiet.fetchingMs >= this.#maxAgeMs) {
      this.#beginQuietPeriod();
    }
    if (this.#quiet) {
      if (this.#quiet.fetched + this.#waiting.length < BATCH_SIZE_MIN) return 0;
      this.#quiet = undefined;
      this.#batchSize = BATCH_SIZE_MIN;
    } else if (this.#lastFetch.elapsedMs < this.#maxAgeMs / 4) {
      // At this rate, a batch of twice the size is used up before it expires.
      this.#batchSize = Math.min(2 * this.#batchSize, this.#batchSizeMax);
    }
    return this.#batchSize;
  }

  #receive(ids: string[], age: Stopwatch): void {
    if (this.#quiet) {
      this.#quiet.fetched += ids.length;
      this.#quiet.fetchingMs += age.elapsedMs;
    }
    // If the process was frozen during the fetch, the IDs are too old for a later caller.
    const entitled = age.elapsedMs < this.#maxAgeMs ? ids.length : this.#countWaitingSinceFetch();
    const served = this.#waiting.splice(0, Math.min(entitled, ids.length));
    for (const [index, id] of ids.slice(0, served.length).entries()) {
      clearTimeout(served[index]?.timer);
      served[index]?.resolve(id);
    }
    this.#batches.push({ age, size: ids.length, ids: ids.slice(served.length) });
    this.#buffered += ids.length - served.length;
    this.#discardSpent();
  }

  /**
   * A fetch that began before a caller has an earlier deadline, which may be long past if the
   * process was frozen. That caller gets its error only if there is no time for another fetch.
   */
  #fail(error: unknown): void {
    for (const waiter of this.#waiting.splice(0, this.#countWaitingSinceFetch())) {
      clearTimeout(waiter.timer);
      waiter.reject(error);
    }
    for (const waiter of this.#waiting) {
      const giveUp = () => {
        this.#waiting.splice(this.#waiting.indexOf(waiter), 1);
        waiter.reject(error);
      };
      waiter.timer = setTimeout(giveUp, Math.max(1, waiter.end - performance.now()));
    }
  }

  /** Counts the callers that were waiting when the latest fetch began. They come first. */
  #countWaitingSinceFetch(): number {
    return this.#waiting.filter((waiter) => waiter.fetchesBefore < this.#fetches).length;
  }
}

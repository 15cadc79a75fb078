import { type Failure, moreInformative, noResponse } from "./failure.js";

export interface Success<T> {
  value: T;
  warnings: string[];
  node: string;
  leads: string;
  start: number;
}

/** Sends the request to one node. It never rejects. */
export type Exchange<T> = (
  node: string,
  credential: string | undefined,
  signal: AbortSignal,
) => Promise<Success<T> | Failure>;

/** This many slow attempts keep running beside the current one. Later ones are cancelled. */
const SLOW_ATTEMPTS_MAX = 2;

/** How long a cancelled attempt has to report that it was never sent. */
const CANCEL_MS_MAX = 20;

/** The attempts of one call. A slow one keeps running, and can still decide the call. */
export class Attempts<T> {
  success: Success<T> | undefined;
  /** The first failure that a retry can't help. */
  refusal: Failure | undefined;
  /** The most informative of the other failures. */
  failure: Failure | undefined;

  readonly #exchange: Exchange<T>;
  readonly #signal: AbortSignal | undefined;
  readonly #running = new Set<AbortController>();
  #credential: string | undefined;
  #endedInDoubt = false;
  #onResult: (() => void) | undefined;

  constructor(exchange: Exchange<T>, credential?: string, signal?: AbortSignal) {
    this.#exchange = exchange;
    this.#credential = credential;
    this.#signal = signal;
  }

  /** Whether there is a definite result, or the caller has aborted. */
  get decided(): boolean {
    return Boolean(this.success ?? this.refusal ?? this.#signal?.aborted);
  }

  get outcomeUnknown(): boolean {
    return this.#endedInDoubt || this.#running.size > 0;
  }

  /** A different credential lifts the refusal of the previous one. */
  useCredential(credential: string): void {
    if (credential !== this.#credential) this.refusal = undefined;
    this.#credential = credential;
  }

  /** Starts an attempt and waits for it. Returns its failure, or nothing if the call is decided. */
  async run(node: string, waitMs: number): Promise<Failure | undefined> {
    const controller = new AbortController();
    const credential = this.#credential;
    let failure: Failure | undefined;
    this.#running.add(controller);
    void this.#exchange(node, credential, controller.signal).then((result) => {
      this.#running.delete(controller);
      if ("value" in result) this.success ??= result;
      else this.#record((failure = result), credential);
      this.#onResult?.();
    });
    await this.#wait(waitMs, () => this.decided || failure !== undefined);
    if (this.decided) return undefined;
    if (failure) return failure;
    if (this.#running.size > SLOW_ATTEMPTS_MAX) controller.abort();
    const timeout = noResponse(node, undefined, true);
    this.failure = moreInformative(this.failure, timeout);
    return timeout;
  }

  pause(ms: number): Promise<void> {
    return this.#wait(ms, () => this.decided);
  }

  awaitRunning(ms: number): Promise<void> {
    return this.#wait(ms, () => this.decided || this.#running.size === 0);
  }

  cancelRunning(): Promise<void> {
    for (const controller of this.#running) controller.abort();
    return this.#wait(CANCEL_MS_MAX, () => this.success !== undefined || this.#running.size === 0);
  }

  #record(failure: Failure, credential: string | undefined): void {
    this.#endedInDoubt ||= failure.outcomeUnknown;
    if (failure.status === 401 && credential !== this.#credential) return;
    if (failure.next === "fail") this.refusal ??= failure;
    else this.failure = moreInformative(this.failure, failure);
  }

  #wait(ms: number, done: () => boolean): Promise<void> {
    if (done()) return Promise.resolve();
    return new Promise((resolve) => {
      const finish = () => {
        clearTimeout(timer);
        this.#signal?.removeEventListener("abort", check);
        this.#onResult = undefined;
        resolve();
      };
      const check = () => {
        if (done()) finish();
      };
      const timer = setTimeout(finish, Math.max(1, ms));
      this.#signal?.addEventListener("abort", check);
      this.#onResult = check;
    });
  }
}

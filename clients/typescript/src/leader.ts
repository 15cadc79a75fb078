/** A wrong guess is skipped for this multiple of its duration, so that timeouts stay rare. */
const SKIP_FACTOR = 1_000;
const SKIP_MS_MIN = 60_000;
const SKIP_MS_MAX = 3_600_000;

/** Looks for the leader, which serves a durable request without forwarding it. */
export class LeaderGuess {
  node: string | undefined;
  readonly #nodes: readonly string[];
  readonly #skipUntil = new Map<string, number>();

  constructor(nodes: readonly string[]) {
    this.#nodes = nodes;
  }

  /** Records an attempt. `leads` is the header's value; empty if absent or on a failure. */
  observe(node: string, leads: string, start: number): void {
    if (leads === "true") return;
    const now = performance.now();
    const skipMs = Math.min(Math.max(SKIP_FACTOR * (now - start), SKIP_MS_MIN), SKIP_MS_MAX);
    this.#skipUntil.set(node, Math.max(this.#skipUntil.get(node) ?? 0, now + skipMs));
    if (this.node === undefined || this.node === node) {
      this.node = leads === "false" ? this.#after(node, now) : undefined;
    }
  }

  #after(node: string, now: number): string | undefined {
    const index = this.#nodes.indexOf(node);
    const others = [...this.#nodes.slice(index + 1), ...this.#nodes.slice(0, index)];
    return others.find((other) => (this.#skipUntil.get(other) ?? 0) <= now);
  }
}

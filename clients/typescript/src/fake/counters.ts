import { randomUUID } from "node:crypto";
import { COUNTER_BITS } from "../timestamps.js";
import { Refusal } from "./protocol.js";

export interface FakeOptions {
  /** The namespaces that have unprinted series. */
  unprintedSeries?: readonly string[] | undefined;
  /** The namespaces of the kind `timestamp`. */
  timestamps?: readonly string[] | undefined;
}

/** Unless a test declares it, a namespace's first ID decides between the first two. */
type Kind = "plain" | "printed" | "unprinted" | "timestamp" | "uuid";

const SERIES_MAX = 1_000;
const NAME_LENGTH_MAX = 255;

/** The counters of all namespaces. */
export class FakeCounters {
  readonly #kinds = new Map<string, Kind>([["default", "uuid"]]);
  readonly #lines = new Map<string, { last: bigint; listed: boolean }>();

  constructor({ unprintedSeries = [], timestamps = [] }: FakeOptions) {
    unprintedSeries.forEach((namespace) => this.#kinds.set(namespace, "unprinted"));
    timestamps.forEach((namespace) => this.#kinds.set(namespace, "timestamp"));
  }

  isUnprinted(namespace: string): boolean {
    return this.#kinds.get(namespace) === "unprinted";
  }

  isTimestamp(namespace: string): boolean {
    return this.#kinds.get(namespace) === "timestamp";
  }

  /** Refuses a series that the namespace can't have, or the lack of one that it needs. */
  check(namespace: string, series: string): void {
    const kind = this.#kind(namespace, series);
    if (kind === "unprinted") {
      this.#checkUnprinted(namespace, [series]);
    } else if (kind !== "printed") {
      if (series) throw invalid(`${namespace} has no series`);
    } else if (!/^[\w.-]{1,64}$/.test(series)) {
      throw invalid(`${namespace} needs a series of 1 to 64 of A-Z a-z 0-9 _ . -`);
    }
  }

  next(namespace: string, series: string): string {
    const kind = this.#kind(namespace, series);
    this.#kinds.set(namespace, kind);
    if (kind === "uuid") return randomUUID();
    const line = this.#line(namespace, series);
    const floor = kind === "timestamp" ? BigInt(Date.now()) << COUNTER_BITS : 0n;
    line.last = floor > line.last ? floor : line.last + 1n;
    line.listed = true;
    return kind === "printed" ? `${series}-${line.last}` : String(line.last);
  }

  nextInEach(namespace: string, names: string[]): object {
    this.#checkUnprinted(namespace, names);
    return { ids: names.map((name) => this.next(namespace, name)) };
  }

  read(namespace: string, names: string[]): object {
    this.#checkUnprinted(namespace, names);
    const series = names.map((name) => {
      const { last, listed } = this.#line(namespace, name);
      return { name, last: listed ? String(last) : null };
    });
    return { series };
  }

  delete(namespace: string, names: string[]): object {
    this.#checkUnprinted(namespace, names);
    const lines = names.map((name) => this.#line(namespace, name)).filter((line) => line.listed);
    for (const line of lines) line.listed = false;
    return { deleted: lines.length };
  }

  counter(name: string): object {
    const plain = ["plain", "timestamp"].includes(this.#kind(name, ""));
    return { name, next: plain ? String(this.#line(name, "").last + 1n) : null };
  }

  #kind(namespace: string, series: string): Kind {
    return this.#kinds.get(namespace) ?? (series ? "printed" : "plain");
  }

  #line(namespace: string, series: string) {
    const key = JSON.stringify([namespace, series]);
    const line = this.#lines.get(key) ?? { last: 0n, listed: false };
    this.#lines.set(key, line);
    return line;
  }

  #checkUnprinted(namespace: string, names: string[]): void {
    if (!this.isUnprinted(namespace)) {
      throw invalid(`${namespace} is not among the fake's unprintedSeries`);
    }
    const valid = (name: string) => name && name.length <= NAME_LENGTH_MAX;
    if (names.length === 0 || names.length > SERIES_MAX || !names.every(valid)) {
      throw invalid("name 1 to 1,000 series, each of 1 to 255 characters");
    }
  }
}

function invalid(detail: string): Refusal {
  return new Refusal(422, "series_invalid", detail);
}

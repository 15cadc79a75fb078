import { randomUUID } from "node:crypto";
import { COUNTER_BITS } from "../timestamps.js";
import { check, type CheckedItem, LABEL, Refusal } from "./protocol.js";

export interface FakeOptions {
  /** The namespaces that have unprinted series. */
  unprintedSeries?: readonly string[] | undefined;
  /** The namespaces of the kind `timestamp`. */
  timestamps?: readonly string[] | undefined;
}

/** Unless a test declares it, a namespace's first use decides between the first two. */
type Kind = "plain" | "printed" | "unprinted" | "timestamp" | "uuid";

const BITS_BELOW_TIME: Partial<Record<Kind, bigint>> = { timestamp: COUNTER_BITS, uuid: 12n };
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

  isSequence(namespace: string): boolean {
    return !BITS_BELOW_TIME[this.#kind(namespace, "")];
  }

  /** Refuses a series or date that the namespace can't have, or the lack of its series. */
  check(namespace: string, series: string | null, date: string | null): void {
    check(typeof (series ?? "") === "string", "series must be a string");
    const kind = this.#kind(namespace, series ?? "");
    if (kind === "unprinted") {
      this.#checkUnprinted(namespace, [series ?? ""]);
    } else if (kind !== "printed") {
      if (series !== null) throw invalid(`${namespace} has no series`);
    } else if (!LABEL.test(series ?? "")) {
      throw invalid(`${namespace} needs a series of 1 to 64 of A-Z a-z 0-9 _ . -`);
    }
    if (date && !this.isSequence(namespace)) {
      throw new Refusal(422, "wrong_kind", `${namespace} is not a sequence, so it has no dates`);
    }
  }

  checkDocuments(namespace: string): void {
    if (!this.isUnprinted(namespace)) return;
    throw new Refusal(422, "wrong_kind", "unprinted series have no refs, dates or transactions");
  }

  /** Checks an item of a transaction, and fixes the kind that its commit will find. */
  checkItem({ namespace, series, date, count }: CheckedItem): void {
    this.check(namespace, series, date);
    this.checkDocuments(namespace);
    if (count > 100 && !this.isSequence(namespace)) {
      throw new Refusal(422, "rule_invalid", `an item has at most 100 IDs of ${namespace}`);
    }
    this.#kinds.set(namespace, this.#kind(namespace, series ?? ""));
  }

  next(namespace: string, series: string): string {
    const kind = this.#kind(namespace, series);
    this.#kinds.set(namespace, kind);
    const line = this.#line(namespace, series);
    const bits = BITS_BELOW_TIME[kind];
    const floor = bits ? BigInt(Date.now()) << bits : 0n;
    line.last = floor > line.last ? floor : line.last + 1n;
    line.listed = true;
    if (kind === "uuid") {
      const hex = line.last.toString(16).padStart(15, "0");
      return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-7${hex.slice(12)}${randomUUID().slice(18)}`;
    }
    return kind === "printed" ? `${series}-${line.last}` : String(line.last);
  }

  nextInEach(namespace: string, names: string[]): string[] {
    this.#checkUnprinted(namespace, names);
    return names.map((name) => this.next(namespace, name));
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
    const kind = this.#kind(name, "");
    const { last } = this.#line(name, "");
    if (kind === "timestamp" && !last) return { name, next: "0" };
    return { name, next: kind === "plain" || kind === "timestamp" ? String(last + 1n) : null };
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

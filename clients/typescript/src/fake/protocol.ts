import type { ProblemCode } from "../codes.js";

/** What a request for IDs and an item of a transaction have in common. */
export interface Item {
  namespace: string;
  count?: number;
  series?: string;
  date?: string;
  corrects?: string;
  corrects_namespace?: string;
  number_at?: string;
}

/** The fields of all requests. */
export interface Body extends Item {
  id?: string;
  ref?: string;
  reason?: string;
  reserve?: Item[];
  ttl?: string;
  attempt?: string | null;
  url: string;
  body?: unknown;
  holder: string;
}

export class Refusal extends Error {
  constructor(
    readonly status: number,
    readonly code: ProblemCode,
    detail: string,
  ) {
    super(detail);
  }
}

export function unsupported(what: string): Refusal {
  return new Refusal(422, "request_invalid", `FakeClient doesn't support ${what}`);
}

export function checkRange(name: string, value: number, max: number): number {
  if (Number.isInteger(value) && value >= 1 && value <= max) return value;
  throw new Refusal(422, "request_invalid", `${name} must be an integer from 1 to ${max}`);
}

/** The client always sends seconds. */
export function ttlMs(ttl = "900s"): number {
  return checkRange("ttlSeconds", parseFloat(ttl), 30 * 86_400) * 1000;
}

export function timestamp(afterMs = 0): string {
  return new Date(Date.now() + afterMs).toISOString();
}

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

/** An item that was checked, with its defaults. */
export interface CheckedItem {
  namespace: string;
  count: number;
  numberAt: string;
  series: string | null;
  date: string | null;
  corrects: { namespace: string; id: string } | null;
}

/** The fields of all requests. */
export interface Body extends Item {
  id?: string;
  ref?: string;
  reason?: string;
  reserve?: Item[];
  ttl?: string;
  attempt?: string;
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

export const NAME = /^[a-z0-9][a-z0-9._-]{0,62}$/;
/** A transaction's ID, or a printed series. */
export const LABEL = /^[\w.-]{1,64}$/;
export const KEY = /^[!-~]{1,255}$/;

const URL_PARTS =
  /^https?:\/\/(?:[A-Za-z\d](?:[\w.-]*[A-Za-z\d])?|\[[\dA-Fa-f:.]+\])(?::(\d{1,5}))?(\/[\w.~!$&'()*+,;=:@%/-]*)?(?:\?[\w.~!$&'()*+,;=:@%/?-]*)?$/;
const MISLEADING_PATH = /\.\.|\/\/|\/\.(\/|$)|%(25|2e|2f|5c|00|(?![\da-f]{2}))/i;

export function unsupported(feature: string): Refusal {
  const detail =
    `FakeClient doesn't support ${feature}; test this against a real node, which ` +
    "`tidemark demo --nodes 1` starts (docs/guides/testing.md)";
  return new Refusal(422, "request_invalid", detail);
}

export function check(condition: boolean, detail: string): void {
  if (!condition) throw new Refusal(422, "request_invalid", detail);
}

export function checkForm(field: string, value: unknown, form: RegExp): void {
  const valid = typeof value === "string" && form.test(value);
  check(valid, `${field} must match ${form}, unlike ${JSON.stringify(value)}`);
}

export function checkText(field: string, value: unknown, lengthMax = 255): void {
  const valid = value === undefined || (typeof value === "string" && value.length <= lengthMax);
  check(valid, `${field} must be a string of at most ${lengthMax} characters`);
}

export function checkRange(field: string, value: number, max: number): number {
  const valid = Number.isInteger(value) && value >= 1 && value <= max;
  check(valid, `${field} must be an integer from 1 to ${max}`);
  return value;
}

export function checkDay(field: string, day: string): void {
  const valid = /^\d{4}-/.test(day) && new Date(day).toJSON()?.slice(0, 10) === day;
  check(valid, `${field} must be a day, such as 2026-11-30`);
}

/** The client always sends seconds. */
export function ttlMs(daysMax: number, ttl = "900s"): number {
  return checkRange("ttlSeconds", parseFloat(ttl), daysMax * 86_400) * 1000;
}

/** Returns an ID as it was issued. A node ignores surrounding spaces and leading zeros. */
export function printedId(field: string, text: string): string {
  checkText(field, text, 200);
  check(text !== "", `${field} must not be empty`);
  return text.trim().replace(/^0+(?=\d+$)/, "");
}

export function readItem(item: Item, countMax: number): CheckedItem {
  const { namespace, count = 1, number_at: numberAt = "commit", series = null, date = null } = item;
  checkForm("namespace", namespace, NAME);
  checkRange("count", count, countMax);
  checkForm("numberAt", numberAt, /^(commit|reserve)$/);
  if (date !== null) {
    checkDay("date", String(date).replace(/T([01]\d|2[0-3])$/, ""));
    check(date >= "1971" && date < "9999", "date must be from 1971 to 9998");
  }
  return { namespace, count, numberAt, series, date, corrects: readCorrects(item) };
}

function readCorrects({ namespace, corrects, corrects_namespace: other }: Item) {
  if (corrects === undefined) {
    check(other === undefined, "correctsNamespace needs corrects");
    return null;
  }
  const id = printedId("corrects", corrects);
  check(id !== "", "corrects must not be blank");
  checkForm("correctsNamespace", other ?? namespace, NAME);
  return { namespace: other ?? namespace, id };
}

export function checkCompensation(url: string, body: unknown): void {
  const [matched, port = "80", path = ""] = URL_PARTS.exec(url) ?? [];
  check(
    Boolean(matched) &&
      url.length <= 500 &&
      +port >= 1 &&
      +port <= 65_535 &&
      !MISLEADING_PATH.test(path),
    "url must be like https://shop.example.com/undo, with up to 500 characters, and without " +
      "user info, a fragment or .. segments",
  );
  const text = typeof body === "string" ? body : JSON.stringify(body);
  check(Buffer.byteLength(text) <= 2_048, "body has more than 2048 bytes");
}

/** As on a node, null is the same as an absent field. A webhook's body stays as it is. */
export function readBody(text: string): Body {
  const parse = (reviver?: (name: string, value: unknown) => unknown) =>
    JSON.parse(text, reviver) as Body;
  const fields = parse((_name, value) => {
    if (typeof value !== "string" || value.isWellFormed()) return value ?? undefined;
    throw new Refusal(400, "request_malformed", "a string holds half of a surrogate pair");
  });
  checkText("reason", fields.reason);
  check(!/^\s+$/.test(fields.reason ?? ""), "reason must not be blank");
  checkText("ref", fields.ref);
  return { ...fields, body: parse().body };
}

/** The API has no empty text in its responses. */
export function orNull(text: string | undefined): string | null {
  return text === "" ? null : (text ?? null);
}

export function timestamp(afterMs = 0): string {
  return new Date(Date.now() + afterMs).toISOString();
}

import { createHmac, timingSafeEqual } from "node:crypto";

/** The headers of a `fetch` request, or of one from `node:http` or Express. */
export type WebhookHeaders = Pick<Headers, "get"> | Record<string, string | string[] | undefined>;

/** The webhook is forged, damaged or too old. Don't act on it. */
export class WebhookVerificationError extends Error {
  override readonly name = "WebhookVerificationError";
}

const TOLERANCE_SECONDS = 300;

/**
 * Verifies a compensation's webhook, as Standard Webhooks specifies.
 *
 * @param secret the destination's secret, `whsec_...`
 * @param body exactly as received, before any JSON parsing
 * @returns the webhook's ID. It can arrive repeatedly, so deduplicate on this
 * @throws WebhookVerificationError
 */
export function verifyWebhook(
  secret: string,
  headers: WebhookHeaders,
  body: string | Uint8Array,
): string {
  const key = Buffer.from(secret.trim().replace(/^whsec_/, ""), "base64");
  if (key.length === 0) throw new TypeError("secret must be a destination's secret, whsec_...");
  if (typeof body !== "string" && !ArrayBuffer.isView(body)) {
    throw new TypeError("body must be the raw string or bytes, not parsed JSON");
  }
  const id = header(headers, "webhook-id");
  const timestamp = header(headers, "webhook-timestamp");
  const skewSeconds = Math.abs(Date.now() / 1000 - Number(timestamp));
  if (!/^\d+$/.test(timestamp) || skewSeconds > TOLERANCE_SECONDS) {
    throw new WebhookVerificationError("the timestamp is not within five minutes of this clock");
  }
  const mac = createHmac("sha256", key).update(`${id}.${timestamp}.`).update(body);
  const expected = Buffer.from(`v1,${mac.digest("base64")}`);
  const matches = header(headers, "webhook-signature")
    .split(" ")
    .map((signature) => Buffer.from(signature))
    .some((actual) => actual.length === expected.length && timingSafeEqual(actual, expected));
  if (!matches) throw new WebhookVerificationError("no signature matches the secret and raw body");
  return id;
}

function header(headers: WebhookHeaders, name: string): string {
  const found: unknown =
    typeof headers.get === "function"
      ? headers.get(name)
      : Object.entries(headers).find(([key]) => key.toLowerCase() === name)?.[1];
  const value = Array.isArray(found) ? found.join(" ") : found;
  if (typeof value === "string" && value !== "") return value;
  throw new WebhookVerificationError(`the header ${name} is missing`);
}

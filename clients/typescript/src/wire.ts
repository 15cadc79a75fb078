export type JsonObject = Record<string, unknown>;

/** Parses a response, and converts its field names to camel case. */
export function parse(text: string): JsonObject {
  return asObject(
    JSON.parse(text, (_name, value: unknown) =>
      isObject(value)
        ? Object.fromEntries(Object.entries(value).map(([name, field]) => [camelCase(name), field]))
        : value,
    ),
  );
}

function camelCase(name: string): string {
  return name.replace(/_([a-z])/g, (_match, letter: string) => letter.toUpperCase());
}

function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function asObject(value: unknown): JsonObject {
  if (!isObject(value)) throw new TypeError("the response lacks an expected object");
  return value;
}

export function asArray(value: unknown): unknown[] {
  if (!Array.isArray(value)) throw new TypeError("the response lacks an expected array");
  return value;
}

export function asString(value: unknown): string {
  if (typeof value !== "string") throw new TypeError("the response lacks an expected string");
  return value;
}

/** Checks the strings that identify a record as a node's, and trusts its other fields. */
export function asRecord<T>(value: unknown, ...strings: (keyof T & string)[]): T {
  for (const name of strings) asString(asObject(value)[name]);
  return value as T;
}

export function segment(text: string): string {
  // URL parsing resolves dots even if they are escaped, so the request would reach another route.
  if (!text || text === "." || text === "..") {
    throw new RangeError(`${JSON.stringify(text)} can't be used as a name in a URL`);
  }
  return encodeURIComponent(text);
}

export function query(parameters: Record<string, string | number | undefined>): string {
  const pairs = Object.entries(parameters).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`],
  );
  return pairs.length === 0 ? "" : `?${pairs.join("&")}`;
}

/** The error of `fetch` for an invalid header would quote the secret. */
export function checkHeader(name: string, value: string): string {
  // JavaScript can pass null, and all such requests would share the key "null".
  if (/^[!-~]+$/.test(value ?? "")) return value;
  throw new TypeError(`${name} must consist of visible ASCII characters`);
}

import { randomUUID } from "node:crypto";
import type { CallOptions, Cluster } from "./cluster.js";
import { asArray, asObject, asString, type JsonObject, segment } from "./wire.js";

export interface NextOptions extends CallOptions {
  /**
   * The same key gets the same numbers for a day. It is random by default, so retries skip none.
   * If the outcome is unknown, repeat the call with the error's key.
   */
  idempotencyKey?: string | undefined;
}

/**
 * The unprinted series of one namespace: a counter for each conversation, account or other entity.
 * A series is created by its first number. Its name is any text of 1 to 255 characters.
 */
export class SeriesCounters {
  readonly #cluster: Cluster;
  readonly #namespace: string;
  readonly #path: string;

  constructor(cluster: Cluster, namespace: string) {
    this.#cluster = cluster;
    this.#namespace = namespace;
    this.#path = `/v1/namespaces/${segment(namespace)}/series`;
  }

  /** Takes the next number of a series. */
  async next(series: string, options?: NextOptions): Promise<string> {
    return asString((await this.nextInEach([series], options))[0]);
  }

  /** Takes the next number of up to 1,000 series, all or none, in the same order. */
  async nextInEach(series: readonly string[], options: NextOptions = {}): Promise<string[]> {
    const { idempotencyKey = randomUUID() } = options;
    const body = { namespace: this.#namespace, series: copyOf(series) };
    const read = ({ ids }: JsonObject) => oneForEach(body.series, ids).map(asString);
    const path = "/v1/generate";
    return this.#cluster.send({ method: "POST", path, body, idempotencyKey, read }, options);
  }

  /**
   * Reads the last numbers of up to 1,000 series at one moment, by name. A series that has issued
   * nothing or is deleted has no entry.
   */
  async last(series: readonly string[], options?: CallOptions): Promise<Map<string, string>> {
    const body = { series: copyOf(series) };
    const read = (response: JsonObject) => {
      const all = oneForEach(body.series, response.series).map(asObject);
      const used = all.filter(({ last }) => last);
      return new Map(used.map(({ name, last }) => [asString(name), asString(last)]));
    };
    const path = `${this.#path}/read`;
    return this.#cluster.send({ method: "POST", path, body, plain: true, read }, options);
  }

  /** Erases the name of a series, if it exists. If the name is used again, it continues. */
  async delete(series: string, options?: CallOptions): Promise<void> {
    // In a path, a proxy could resolve a name such as "..", and would log it.
    const body = { series: copyOf([series]) };
    const read = ({ deleted }: JsonObject) => {
      if (typeof deleted !== "number") throw new TypeError("the response lacks an expected number");
    };
    await this.#cluster.send({ method: "POST", path: `${this.#path}/delete`, body, read }, options);
  }
}

/** JavaScript can pass one name, which would be spread into its letters. */
function copyOf(series: unknown): string[] {
  if (Array.isArray(series) && series.every((name) => typeof name === "string")) return [...series];
  throw new TypeError("series must be an array of strings");
}

function oneForEach(names: string[], json: unknown): unknown[] {
  const results = asArray(json);
  if (results.length === names.length) return results;
  throw new TypeError(`got ${results.length} results for ${names.length} series`);
}

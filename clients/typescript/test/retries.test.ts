import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:https";
import { test } from "node:test";
import { Client } from "tidemark-client";
import { drop, errorOf, fakeCluster, json, listen, problem, stall } from "./fake-cluster.js";

const issued = json({ id: "9007199254740993" });
const uncertain = {
  "a dropped response": drop,
  "a stalled body": stall,
  "a malformed success": json({ id: 1 }),
  "a proxy's error": json({ code: "bad_gateway" }, 502),
  "a problem with an unknown outcome": json({ code: "no_quorum", outcome: "unknown" }, 503),
};

for (const [name, reply] of Object.entries(uncertain)) {
  test(`after ${name}, the client moves to another node and stays there`, async (t) => {
    const { client, requests } = await fakeCluster(t, reply, issued);
    assert.equal(await client.generate("orders", { deadlineMs: 9_000 }), "9007199254740993");
    await client.generate("orders");
    const [first, second, third] = requests.map((request) => request.headers);
    assert.notEqual(first?.host, second?.host);
    assert.equal(second?.host, third?.host);
    assert.equal(second?.authorization, "Bearer tmk_test");
  });

  test(`after ${name}, a refusal leaves the outcome unknown`, async (t) => {
    const { client } = await fakeCluster(t, reply, problem(403, "not_allowed"));
    await assert.rejects(client.generate("orders", { deadlineMs: 3_000 }), { kind: "unknown" });
  });
}

test("a refusal is not retried, even if its code is new", async (t) => {
  const { client, requests } = await fakeCluster(t, problem(507, "brand_new"));
  await assert.rejects(client.generate("orders"), { kind: "refused", code: "brand_new" });
  assert.equal(requests.length, 1);
});

test("a redirect is not followed", async (t) => {
  const { client } = await fakeCluster(t, json({}, 307, { location: "/other" }), issued);
  await assert.rejects(client.generate("orders"), { kind: "refused", code: "http_307" });
});

test("a framework that caches fetch repeats no ID", async (t) => {
  const { client } = await fakeCluster(t, json({ id: "1" }), json({ id: "2" }));
  const uncached = fetch;
  let cached: string | undefined;
  t.mock.method(globalThis, "fetch", async (url: string, init: { cache?: string }) => {
    const send = () => uncached(url, init as RequestInit);
    if (init.cache === "no-store") return send();
    cached ??= await (await send()).text();
    return new Response(cached);
  });
  assert.deepEqual([await client.generate("orders"), await client.generate("orders")], ["1", "2"]);
});

test("the client waits for Retry-After", async (t) => {
  const { client } = await fakeCluster(t, problem(429, "limit_reached", 1), issued);
  const start = performance.now();
  await client.generate("orders");
  assert.ok(performance.now() - start >= 990);
});

test("a Retry-After beyond the deadline ends the call after one round", async (t) => {
  const { client, requests } = await fakeCluster(t, problem(503, "draining", 60));
  await assert.rejects(client.generate("orders"), { kind: "unavailable", retryAfterMs: 60_000 });
  assert.equal(requests.length, 2);
});

test("a stopped node is unavailable", async () => {
  const server = createServer();
  const client = new Client(`https://${await listen(server)}`, { deadlineMs: 1_000 });
  server.close();
  await once(server, "close");
  await assert.rejects(client.generate("orders"), { kind: "unavailable", message: /ECONNREFUSED/ });
});

test("a gapless sequence gets one key for all attempts, and the error carries it", async (t) => {
  const script = [drop, problem(400, "idempotency_key_required"), drop, problem(507, "disk_full")];
  const { client, requests } = await fakeCluster(t, ...script);
  const { idempotencyKey } = await errorOf(client.generate("invoices"));
  assert.ok(idempotencyKey);
  const keys = requests.map((request) => request.headers["idempotency-key"]);
  assert.deepEqual(keys, [undefined, undefined, idempotencyKey, idempotencyKey]);
});

test("an abort leaves the outcome unknown only if the request was sent", async (t) => {
  const controller = new AbortController();
  const { client, requests } = await fakeCluster(t, () => controller.abort());
  const options = { signal: controller.signal };
  await assert.rejects(client.generate("orders", options), { kind: "unknown", code: "aborted" });
  await assert.rejects(client.generate("orders", options), { name: "AbortError" });
  assert.equal(requests.length, 1);
});

test("invalid arguments are rejected before anything is sent", async (t) => {
  const { client, requests } = await fakeCluster(t, issued);
  assert.throws(() => new Client([]), TypeError);
  assert.throws(() => new Client("ftp://user:secret@node"), /"ftp:\/\/node" is not/);
  await assert.rejects(client.generate("orders", { idempotencyKey: "a\nb" }), TypeError);
  await assert.rejects(client.generate("orders", { deadlineMs: NaN }), RangeError);
  await assert.rejects(client.generateMany("orders", NaN), RangeError);
  await assert.rejects(client.generate(undefined as never), TypeError);
  await assert.rejects(client.generateFor("orders", ""), TypeError);
  await assert.rejects(client.documents("orders").cancel(".."), RangeError);
  assert.equal(requests.length, 0);
});

test("spaces and slashes around URLs and a newline after the key are ignored", async (t) => {
  const { urls, requests, lines } = await fakeCluster(t, issued);
  await new Client(urls.map((url) => ` ${url}/`).join(), { apiKey: "tmk_a\n" }).generate("orders");
  assert.deepEqual(lines(), ["POST /v1/generate"]);
  assert.equal(requests[0]?.headers.authorization, "Bearer tmk_a");
});

test("a null idempotency key is not sent as text", async (t) => {
  const { client, requests } = await fakeCluster(t, json({ id: "1" }));
  const options = { idempotencyKey: null as unknown as string };
  await assert.rejects(client.generate("orders", options), TypeError);
  await assert.rejects(client.transactions.open(options), TypeError);
  assert.equal(requests.length, 0);
});

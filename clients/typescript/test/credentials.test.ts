import assert from "node:assert/strict";
import { test } from "node:test";
import { Client } from "tidemark-client";
import { drop, errorOf, fakeCluster, json, problem } from "./fake-cluster.js";

const expired = problem(401, "credentials_invalid");
const hang = () => new Promise<string>(() => undefined);

test("the callback runs for each call, and once more after a 401", async (t) => {
  const { urls, requests } = await fakeCluster(t, expired, json({ id: "1" }), expired);
  let calls = 0;
  const client = new Client(urls, { credentials: ({ refresh }) => `${++calls}-${refresh}` });
  assert.equal(await client.generate("orders"), "1");
  await assert.rejects(client.generate("orders"), { kind: "refused", status: 401 });
  const sent = requests.map(({ headers }) => headers.authorization);
  assert.deepEqual(sent, ["Bearer 1-false", "Bearer 2-true", "Bearer 3-false", "Bearer 4-true"]);
});

test("an unchanged token is not sent again", async (t) => {
  const { urls, requests } = await fakeCluster(t, expired);
  const client = new Client(urls, { credentials: () => "same" });
  await assert.rejects(client.generate("orders"), { kind: "refused", status: 401 });
  assert.equal(requests.length, 1);
});

test("a callback that fails or hangs sends nothing and reveals no secret", async (t) => {
  const { urls, requests } = await fakeCluster(t, expired);
  const fail = () => Promise.reject(new Error("secret"));
  for (const credentials of [hang, fail, () => "a\nsecret", () => "", () => null as never]) {
    const error = await errorOf(new Client(urls, { credentials, deadlineMs: 20 }).generate("a"));
    assert.deepEqual([error.kind, error.code], ["unavailable", "credentials_unavailable"]);
    assert.doesNotMatch(error.message, /secret/);
  }
  const client = new Client(urls, { credentials: hang });
  const signal = AbortSignal.timeout(1);
  await assert.rejects(client.generate("a", { signal }), { name: "TimeoutError" });
  assert.equal(requests.length, 0);
});

test("a failed refresh keeps an unknown outcome", async (t) => {
  const { urls } = await fakeCluster(t, drop, expired);
  const client = new Client(urls, { credentials: ({ refresh }) => (refresh ? "" : "old") });
  await assert.rejects(client.generate("orders"), { kind: "unknown" });
});

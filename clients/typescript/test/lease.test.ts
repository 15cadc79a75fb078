import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { test } from "node:test";
import { fakeCluster, json, problem, type Reply, stall } from "./fake-cluster.js";

const granted = json({ token: "7", ttl_remaining_millis: 2_000 });
const limit = { timeout: 20_000 };

test("a lease outlives its ttl until it is released", limit, async (t) => {
  const events = new EventEmitter();
  const announce: Reply = (response, request) => {
    granted(response, request);
    events.emit("request");
  };
  const { client, lines } = await fakeCluster(t, announce);
  const lease = await client.acquireLease("report", { ttlSeconds: 2 });
  while (lines().length < 5) await once(events, "request");
  assert.equal(lease.held, true);
  await lease.release();
  assert.equal(lease.signal.aborted, true);
  assert.equal(lines().at(-1), "DELETE /v1/leases/report?token=7");
});

for (const [name, reply, reason] of [
  ["is refused", problem(409, "lease_held", 1), /lease_held/],
  ["returns another token", json({ token: "8", ttl_remaining_millis: 2_000 }), /new token/],
  ["gets no response", stall, /in time/],
] as const) {
  test(`a lease is lost if its renewal ${name}`, limit, async (t) => {
    const { client } = await fakeCluster(t, granted, reply);
    const lease = await client.acquireLease("report", { ttlSeconds: 2 });
    await once(lease.signal, "abort");
    assert.equal(lease.held, false);
    assert.match(String(lease.signal.reason), reason);
  });
}

test("a paused process sees the loss before any timer runs", async (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const lease = await (await fakeCluster(t, granted)).client.acquireLease("report");
  t.mock.timers.tick(2_000);
  assert.equal(lease.held, false);
});

test("the signal aborts soon after the machine slept beyond the ttl", limit, async (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const grant = json({ token: "7", ttl_remaining_millis: 3_600_000 });
  const lease = await (await fakeCluster(t, grant)).client.acquireLease("report");
  t.mock.timers.tick(3_600_000);
  await once(lease.signal, "abort");
  assert.equal(lease.held, false);
});

test("a stalled renewal doesn't delay a release beyond its deadline", limit, async (t) => {
  const events = new EventEmitter();
  const grant = json({ token: "7", ttl_remaining_millis: 6_000 });
  const { client } = await fakeCluster(t, grant, (response, { line }) => {
    if (line.startsWith("DELETE")) response.end("{}");
    else events.emit("renewal");
  });
  const lease = await client.acquireLease("report");
  await once(events, "renewal");
  const start = performance.now();
  await lease.release({ deadlineMs: 2_500 });
  assert.ok(performance.now() - start < 2_500);
});

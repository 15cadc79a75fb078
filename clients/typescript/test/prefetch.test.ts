import assert from "node:assert/strict";
import { test } from "node:test";
import { Client, TidemarkError } from "tidemark-client";
import { errorOf, fakeCluster, json, problem, type Reply, stall } from "./fake-cluster.js";

function sequence(max = Infinity): Reply {
  let last = 0;
  return (response, request) => {
    const length = Number(request.body.count);
    if (last + length > max) problem(507, "sequence_exhausted")(response, request);
    else json({ ids: Array.from({ length }, () => String(++last)) })(response, request);
  };
}

test("concurrent callers get distinct IDs from few requests", async (t) => {
  const { client, requests } = await fakeCluster(t, sequence());
  const source = client.prefetch("orders");
  const ids = await Promise.all(Array.from({ length: 1_000 }, () => source.next()));
  assert.equal(new Set(ids).size, 1_000);
  assert.equal(requests.length, 2);
});

test("buffered IDs are discarded after a minute", async (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const source = (await fakeCluster(t, sequence())).client.prefetch("orders");
  assert.deepEqual([await source.next(), await source.next()], ["1", "2"]);
  t.mock.timers.tick(60_000);
  assert.equal(await source.next(), "102");
});

test("the last IDs of a sequence are served", async (t) => {
  const source = (await fakeCluster(t, sequence(2))).client.prefetch("orders");
  assert.deepEqual([await source.next(), await source.next()], ["1", "2"]);
  await assert.rejects(source.next(), { code: "sequence_exhausted" });
});

test("a gapless sequence's refusal reaches the caller, and the source stays usable", async (t) => {
  const { client } = await fakeCluster(t, problem(400, "idempotency_key_required"), sequence());
  const source = client.prefetch("invoices");
  await assert.rejects(source.next(), { code: "idempotency_key_required" });
  assert.equal(await source.next(), "1");
});

test("smaller batches share the first one's deadline", async (t) => {
  const { urls } = await fakeCluster(t, problem(429, "limit_reached", 1));
  const start = performance.now();
  const source = new Client(urls, { deadlineMs: 2_000 }).prefetch("orders");
  await assert.rejects(source.next(), TidemarkError);
  assert.ok(performance.now() - start < 5_000);
});

test("a quiet shop burns one batch, and prefetches again when demand returns", async (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const { client, requests } = await fakeCluster(t, sequence());
  const source = client.prefetch("orders");
  const take = async (count: number, secondsApart: number) => {
    const ids: string[] = [];
    while (ids.length < count) {
      t.mock.timers.tick(secondsApart * 1_000);
      ids.push(await source.next());
    }
    return ids;
  };
  assert.deepEqual(await take(4, 61), ["1", "102", "103", "104"]);
  assert.equal((await take(30, 10)).at(-1), "134");
  assert.equal(requests.length, 34);
  assert.equal((await take(500, 0)).at(-1), "634");
  assert.ok(requests.length < 34 + 20);
});

test("an explicit batch size holds in a quiet shop", async (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const source = (await fakeCluster(t, sequence())).client.prefetch("orders", { batchSize: 5 });
  for (const id of ["1", "7", "13"]) {
    assert.equal(await source.next(), id);
    t.mock.timers.tick(61_000);
  }
});

test("IDs that expire on their way go only to the callers that requested them", async (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const source = (await fakeCluster(t, sequence())).client.prefetch("orders");
  const before = source.next();
  t.mock.timers.tick(61_000);
  assert.deepEqual(await Promise.all([before, source.next()]), ["1", "102"]);
});

test("an earlier refill's error is reported if another refill takes too long", async (t) => {
  const { urls } = await fakeCluster(t, problem(429, "overloaded", 600), stall);
  const source = new Client(urls, { deadlineMs: 2_000 }).prefetch("orders");
  const [first, second] = [errorOf(source.next()), errorOf(source.next())];
  assert.equal((await first).code, "overloaded");
  assert.equal(await second, await first);
});

test("a busy caller of a distant node prefetches again", async (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const reply = sequence();
  const { client, requests } = await fakeCluster(t, (response, request) => {
    t.mock.timers.tick(9_000);
    reply(response, request);
  });
  const source = client.prefetch("orders");
  await source.next();
  t.mock.timers.tick(61_000);
  for (let taken = 0; taken < 100; taken++) await source.next();
  assert.ok(requests.length < 50, `${requests.length} requests`);
});

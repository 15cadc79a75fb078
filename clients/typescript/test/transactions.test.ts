import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { transactionData } from "tidemark-client";
import { drop, errorOf, fakeCluster, json, problem } from "./fake-cluster.js";

const PATH = "/v1/transactions/order-1";
const order = { id: "order-1", reserve: { invoices: 1 } };
const succeed = () => undefined;
const decline = () => Promise.reject(new Error("Ada's card was declined"));
const mustNotRun = () => assert.fail("the body ran");

function inState(state: string) {
  const reserved = [{ namespace: "invoices", ids: state === "committed" ? ["INV-1"] : null }];
  return json({ id: "order-1", state, attempt: "7", reserved });
}

test("a block compensates and commits with its attempt", async (t) => {
  const script = [inState("open"), json({ id: "cp_1" }), inState("committed")];
  const { client, requests } = await fakeCluster(t, ...script);
  const refund = { url: "https://shop.example/refund", body: { orderId: 1 } };
  const paid = await client.transaction({ ...order, ttlSeconds: 60 }, async (tx) => {
    assert.equal(await tx.compensate(refund), "cp_1");
  });
  assert.deepEqual(paid.ids("invoices"), ["INV-1"]);
  const sent = requests.map(({ line, body }) => [line, body]);
  assert.deepEqual(sent, [
    [`PUT ${PATH}`, { reserve: [{ namespace: "invoices", count: 1 }], ttl: "60s" }],
    [`POST ${PATH}/compensations`, { attempt: "7", ...refund }],
    [`POST ${PATH}/commit`, { attempt: "7" }],
  ]);
});

test("a committed order is returned without running the body", async (t) => {
  const { client } = await fakeCluster(t, inState("committed"));
  assert.deepEqual((await client.transaction(order, mustNotRun)).ids("invoices"), ["INV-1"]);
});

for (const state of ["voided", "cancelled", "unknown", "brand_new"]) {
  test(`an order that is ${state} is refused without running the body`, async (t) => {
    const { client } = await fakeCluster(t, inState(state));
    const ended = { kind: "refused", code: "transaction_ended" };
    await assert.rejects(client.transaction(order, mustNotRun), ended);
  });
}

test("a failed body voids without revealing its message", async (t) => {
  const { client, requests, lines } = await fakeCluster(t, inState("open"), inState("voided"));
  await assert.rejects(client.transaction(order, decline), /declined/);
  assert.equal(lines()[1], `POST ${PATH}/void`);
  assert.deepEqual(requests[1]?.body, { attempt: "7", reason: "the application failed" });
  assert.equal(requests[1]?.headers["tidemark-void"], "unless-shared");
  await client.transactions.void({ id: "order-1", attempt: "7" });
  assert.equal(requests[2]?.headers["tidemark-void"], undefined);
});

test("an aborted block stays open, however its body ends", async (t) => {
  for (const end of [succeed, decline]) {
    const { client, lines } = await fakeCluster(t, inState("open"));
    const caller = new AbortController();
    const block = client.transaction({ ...order, signal: caller.signal }, () => {
      caller.abort();
      return end();
    });
    await assert.rejects(block, /aborted|declined/);
    assert.deepEqual(lines(), [`PUT ${PATH}`]);
  }
});

test("the client's errors and other aborts leave it open, also when wrapped", async (t) => {
  const { client, lines } = await fakeCluster(
    t,
    drop,
    problem(403, "not_allowed"),
    inState("open"),
  );
  const unknown = await errorOf(client.generate("orders"));
  const aborts = ["AbortError", "TimeoutError"].map((name) => new DOMException("stop", name));
  for (const cause of [unknown, ...aborts]) {
    for (const error of [cause, new Error("checkout", { cause }), new AggregateError([cause])]) {
      const block = client.transaction(order, () => Promise.reject(error));
      await assert.rejects(block, (thrown) => thrown === error);
    }
  }
  assert.deepEqual(new Set(lines().slice(2)), new Set([`PUT ${PATH}`]));
});

test("an error that is its own cause voids", async (t) => {
  const { client, lines } = await fakeCluster(t, inState("open"), inState("voided"));
  const error = new Error("declined");
  error.cause = error;
  await assert.rejects(client.transaction(order, () => Promise.reject(error)));
  assert.equal(lines()[1], `POST ${PATH}/void`);
});

test("bytes in a compensation are sent as text, or rejected", async (t) => {
  const { client, requests } = await fakeCluster(t, json({ id: "cp_1" }));
  const send = (body: unknown) =>
    client.transactions.compensate(
      { id: "a", attempt: "7" },
      { url: "https://shop.example", body },
    );
  const text = '{"name":"Müller"}';
  const bytes = new TextEncoder().encode(text);
  for (const body of [bytes, bytes.buffer, Buffer.from(text)]) await send(body);
  for (const body of [{ bytes }, new Blob([text]), Uint8Array.of(255)]) {
    await assert.rejects(send(body), TypeError);
  }
  assert.deepEqual(
    requests.map(({ body }) => body.body),
    [text, text, text],
  );
});

test("an undefined ID and reading IDs too early warn once each", async (t) => {
  const { mock } = t.mock.method(process, "emitWarning", succeed);
  const { client } = await fakeCluster(t, inState("open"));
  await client.transactions.open({});
  assert.equal(mock.callCount(), 0);
  for (let run = 0; run < 2; run++) {
    await client.transaction({ id: undefined }, (tx) => assert.deepEqual(tx.ids("invoices"), []));
  }
  assert.equal(mock.callCount(), 2);
  assert.match(String(mock.calls[0]?.arguments[0]), /id is undefined/);
  assert.match(String(mock.calls[1]?.arguments[0]), /before the commit/);
});

test("a transaction can be spread, and its data can be cloned", async (t) => {
  const { client } = await fakeCluster(t, inState("committed"));
  const paid = await client.transaction(order, mustNotRun);
  assert.deepEqual({ ...paid }.ids("invoices"), ["INV-1"]);
  assert.deepEqual(structuredClone(transactionData(paid)).reserved, paid.reserved);
});

test("a failed void warns, and doesn't hide the body's error", async (t) => {
  const { client } = await fakeCluster(t, inState("open"), problem(403, "not_allowed"));
  const warning = once(process, "warning");
  await assert.rejects(client.transaction(order, decline), /declined/);
  assert.match(String(await warning), /order-1 may stay open/);
});

test("an unknown commit never voids, and can be repeated", async (t) => {
  const script = [inState("open"), drop, problem(503, "no_quorum", 60), inState("committed")];
  const { client, lines } = await fakeCluster(t, ...script);
  const error = await errorOf(client.transaction(order, succeed));
  assert.equal(error.kind, "unknown");
  assert.ok(error.transaction);
  assert.equal((await client.transactions.commit(error.transaction)).state, "committed");
  assert.ok(!lines().includes(`POST ${PATH}/void`));
});

test("a transaction without an ID is opened with one key for all attempts", async (t) => {
  const { client, requests } = await fakeCluster(t, drop, inState("open"));
  await client.transactions.open();
  const [first, second] = requests.map((request) => request.headers["idempotency-key"]);
  assert.ok(first);
  assert.equal(second, first);
});

test("a bare ID or a missing body opens nothing", async (t) => {
  const { client, requests } = await fakeCluster(t, inState("open"));
  await assert.rejects(client.transaction("order-1" as never, mustNotRun), /as { id }/);
  await assert.rejects(client.transaction(order, undefined as never), /must be a function/);
  assert.equal(requests.length, 0);
});

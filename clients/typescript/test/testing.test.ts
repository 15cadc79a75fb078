import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeClient } from "tidemark-client/testing";

const order = { id: "order-1", reserve: { invoices: 1 } };
const refund = { url: "https://shop.example/refund", body: { order_id: 1 } };
const succeed = () => undefined;
const decline = () => Promise.reject(new Error("declined"));
const ended = { code: "transaction_ended" };

test("each namespace counts, and a key repeats its IDs", async () => {
  const client = new FakeClient();
  const key = { idempotencyKey: "k" };
  assert.deepEqual(await client.generateMany("a", 2, key), ["1", "2"]);
  assert.deepEqual(await client.generateMany("a", 2, key), ["1", "2"]);
  await assert.rejects(client.generate("a", key), { code: "idempotency_key_reused" });
  assert.equal(await client.generate("a"), "3");
  assert.equal(await client.prefetch("b").next(), "1");
  assert.match(await client.generate("default"), /^[\da-f-]{36}$/);
});

test("a series may have any name, but one name is not a list", async () => {
  const chat = new FakeClient({ unprintedSeries: ["chat"] }).series("chat");
  await assert.rejects(chat.nextInEach("ann" as unknown as string[]), /array of strings/);
  assert.deepEqual(await chat.nextInEach(["__proto__", "a_b", "a_b"]), ["1", "1", "2"]);
  assert.deepEqual(
    [...(await chat.last(["__proto__", "a_b", "a"]))],
    [
      ["__proto__", "1"],
      ["a_b", "2"],
    ],
  );
});

test("what JavaScript can pass despite the types is treated as on a node", async () => {
  const client = new FakeClient();
  const invalid = { code: "request_invalid" };
  await assert.rejects(client.generateFor("invoices", 17 as never), invalid);
  await assert.rejects(client.generate("shops", { series: 17 as never }), invalid);
  await assert.rejects(client.generateFor("invoices", "a", { date: new Date() as never }), invalid);
  await assert.rejects(client.acquireLease("report", { holder: "host\n" }), invalid);
  assert.equal(await client.generateFor("invoices", "a", { corrects: null as never }), "1");
});

test("a cancelled correction is marked at its original", async () => {
  const client = new FakeClient();
  await client.generateFor("invoices", "order");
  for (const namespace of ["credits", "refunds"]) {
    await client.generateFor(namespace, "a", { corrects: "1", correctsNamespace: "invoices" });
  }
  await client.documents("refunds").cancel("a");
  assert.deepEqual((await client.documents("invoices").find("order"))?.corrections, [
    { id: "1", namespace: "credits", state: "issued" },
    { id: "1", namespace: "refunds", state: "cancelled" },
  ]);
});

test("documents are found, corrected, cancelled and listed", async () => {
  const client = new FakeClient();
  const invoices = client.documents("invoices");
  assert.equal(await invoices.find("a/ü"), undefined);
  await client.generateFor("invoices", "a/ü");
  await client.generateFor("invoices", "credit", { corrects: "1" });
  assert.equal((await invoices.cancel("a/ü")).corrections[0]?.id, "2");
  assert.equal((await client.generateWithState("invoices", "a/ü")).state, "cancelled");
  assert.equal((await invoices.list({ state: "issued" }).next()).value?.id, "2");
  await assert.rejects(invoices.list({ period: "2026" }).next(), /doesn't support periods/);
  await client.transaction(order, succeed);
  await invoices.cancelById("3");
  await assert.rejects(client.transaction(order, succeed), ended);
});

test("a failed block makes its compensation due, and takes no number", async () => {
  const client = new FakeClient();
  await assert.rejects(client.transaction(order, (tx) => tx.compensate(refund).then(decline)));
  assert.deepEqual(client.compensations, [
    { id: "cp_1", transaction: order.id, ...refund, due: true },
  ]);
  await assert.rejects(client.transaction(order, succeed), ended);
  assert.equal(await client.generate("invoices"), "1");
});

test("a second delivery that fails doesn't void the first", async () => {
  const client = new FakeClient();
  const paid = await client.transaction(order, async (tx) => {
    await tx.compensate(refund);
    await assert.rejects(client.transaction(order, decline), /declined/);
  });
  assert.deepEqual(paid.ids("invoices"), ["1"]);
  assert.equal(client.compensations[0]?.due, false);
});

test("an expired transaction is reopened as another attempt", async (t) => {
  t.mock.timers.enable({ apis: ["Date", "setTimeout"] });
  const { transactions } = new FakeClient();
  const stalled = await transactions.open(order);
  t.mock.timers.tick(900_000);
  const next = await transactions.open(order);
  await assert.rejects(transactions.commit(stalled), ended);
  await assert.rejects(transactions.commit({ id: next.id, attempt: null }), ended);
  assert.deepEqual((await transactions.commit(next)).ids("invoices"), ["1"]);
});

test("a lease has one holder, and its end interrupts a block without voiding", async () => {
  const client = new FakeClient();
  const lease = await client.acquireLease("report");
  await assert.rejects(client.acquireLease("report"), { code: "lease_held" });
  await lease.release();
  await assert.rejects(client.transaction(order, () => lease.signal.throwIfAborted()));
  assert.equal((await client.transactions.find(order.id))?.state, "open");
  assert.equal((await client.acquireLease("report")).token, "2");
});

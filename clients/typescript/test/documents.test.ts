import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { fakeCluster, json, problem } from "./fake-cluster.js";

test("a lookup escapes the ref and reads the time of issue", async (t) => {
  const time = "2026-12-21T10:02:11Z";
  const document = { id: "1", state: "issued", bound_at: time };
  const { client, lines } = await fakeCluster(t, json(document));
  assert.equal((await client.documents("invoices").find("a/ü ?"))?.issuedAt, time);
  assert.deepEqual(lines(), ["GET /v1/namespaces/invoices/refs/a%2F%C3%BC%20%3F"]);
});

test("a missing ref is no error, but a missing namespace is", async (t) => {
  const script = [problem(404, "ref_not_found"), problem(404, "namespace_not_found")];
  const { client } = await fakeCluster(t, ...script);
  assert.equal(await client.documents("invoices").find("a"), undefined);
  await assert.rejects(client.documents("other").find("a"), { code: "namespace_not_found" });
});

test("a list continues past an empty page", async (t) => {
  const { client, lines } = await fakeCluster(
    t,
    json({ documents: [], next_page_token: "a+b" }),
    json({ documents: [{ id: "1", state: "issued" }], next_page_token: null }),
  );
  const ids = await Array.fromAsync(
    client.documents("invoices").list({ pageSize: 5 }),
    ({ id }) => id,
  );
  assert.deepEqual(ids, ["1"]);
  assert.equal(lines()[1], "GET /v1/namespaces/invoices/documents?limit=5&page_token=a%2Bb");
});

test("a credit note names its invoice and reports its state", async (t) => {
  const { client, requests } = await fakeCluster(t, json({ id: "CN-1", state: "cancelled" }));
  const invoice = { corrects: "B-1", correctsNamespace: "bills" };
  assert.equal((await client.generateWithState("credits", "r", invoice)).state, "cancelled");
  const body = { namespace: "credits", ref: "r", corrects: "B-1", corrects_namespace: "bills" };
  assert.deepEqual(requests[0]?.body, body);
});

test("the server's warnings are emitted", async (t) => {
  const { client } = await fakeCluster(t, json({ id: "1", warnings: ["the date differs"] }));
  const warning = once(process, "warning");
  await client.generateFor("invoices", "a");
  assert.equal(String(await warning), "TidemarkWarning: the date differs");
});

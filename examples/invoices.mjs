#!/usr/bin/env node
// Gives each paid order one invoice number, despite failures. Just run it again after a crash.
//
// usage: invoices.mjs BOOKS < ORDERS     (one order id a line; TIDEMARK_ENDPOINTS names other nodes)
//
// Exits with 1 if an order is left for the next run, or if the cluster refuses to go on.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";

const nodes = (process.env.TIDEMARK_ENDPOINTS ?? "http://127.0.0.1:8080,http://127.0.0.1:8081").split(",");
const key = process.env.TIDEMARK_API_KEY;
const headers = key ? { authorization: `Bearer ${key}` } : {};

// The transaction was voided or has expired.
class TransactionEnded extends Error {}

// Tries each node until one responds. Every request here is safe to repeat.
async function call(method, path, body) {
  for (;;) {
    let seconds = 0.2;
    for (const node of nodes) {
      let response, text;
      try {
        const signal = AbortSignal.timeout(10_000);
        response = await fetch(node + path, { method, headers, body: JSON.stringify(body), signal });
        text = await response.text();
      } catch {
        continue; // No response, so the outcome is unknown. A retry gives the same result.
      }
      if (response.ok) return JSON.parse(text);
      // A proxy's errors have only a status.
      const problem = response.headers.get("content-type")?.startsWith("application/problem+json") ? JSON.parse(text) : {};
      if (problem.code === "transaction_ended") throw new TransactionEnded(problem.detail);
      // These statuses may mean an unknown outcome, which a repeated request resolves.
      if (![502, 503, 504].includes(response.status) && !(problem.retryable ?? response.status === 429)) {
        console.error(`stopped at ${method} ${path}: ${response.status} ${problem.detail ?? text}`);
        process.exit(1);
      }
      seconds = Math.max(seconds, Number(response.headers.get("retry-after")) || 0);
      if (response.status === 429) break; // Wait for the quota instead of trying the next node.
    }
    console.error(`retrying ${method} ${path} in ${seconds} s`);
    await pause(seconds * 1000);
  }
}

// A stand-in for your payment provider, which also identifies the order by its id.
function charge(order) {
  console.log(`charging ${order}`);
  return !order.endsWith("-declined");
}

// Returns the order's invoice number, "-" if it gets none, or null if that isn't decided yet.
async function settle(order) {
  const path = `/v1/transactions/${order}`;
  let transaction;
  try {
    transaction = await call("PUT", path, { reserve: [{ namespace: "invoices" }], ttl: "1d" });
  } catch (error) {
    if (!(error instanceof TransactionEnded)) throw error;
    transaction = await call("GET", path);
  }
  // An earlier run or another program may have ended the transaction. Charge only while it is open.
  if (transaction.state === "open") {
    // If we stall until it expires and another worker opens it again, our commit or void is refused.
    const { attempt } = transaction;
    try {
      transaction = charge(order)
        ? await call("POST", `${path}/commit`, { attempt })
        : await call("POST", `${path}/void`, { attempt, reason: "the card was declined" });
    } catch (error) {
      if (!(error instanceof TransactionEnded)) throw error;
      console.error(`${order} ended while it was being charged; check its payment: ${error.message}`);
      return null;
    }
  }
  if (["committed", "cancelled"].includes(transaction.state)) return transaction.reserved[0].ids[0];
  if (transaction.state === "voided") return "-";
  console.error(`${order} is left for the next run: its state is ${transaction.state}`);
  return null;
}

const books = process.argv[2];
const lines = existsSync(books) ? readFileSync(books, "utf8").split("\n") : [];
const done = new Set(lines.map((line) => line.split("\t")[0]));
for (const order of readFileSync(0, "utf8").split(/\s+/).filter(Boolean)) {
  if (done.has(order)) continue;
  const invoice = await settle(order);
  if (invoice === null) {
    process.exitCode = 1;
    continue;
  }
  appendFileSync(books, `${order}\t${invoice}\n`);
  done.add(order);
}

#!/usr/bin/env node
// Gives each paid order one invoice number, despite failures. Just run it again after a crash.
//
// usage: invoices.mjs BOOKS < ORDERS     (one order id a line; TIDEMARK_ENDPOINTS names other nodes)
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";

const nodes = (process.env.TIDEMARK_ENDPOINTS ?? "http://127.0.0.1:8080,http://127.0.0.1:8081").split(",");
const key = process.env.TIDEMARK_API_KEY;
const headers = key ? { authorization: `Bearer ${key}` } : {};

// Tries each node until one responds. Every request here is safe to retry.
async function call(method, path, body) {
  for (;;) {
    for (const node of nodes) {
      let response;
      try {
        const signal = AbortSignal.timeout(10_000);
        response = await fetch(node + path, { method, headers, body: JSON.stringify(body), signal });
        if (response.ok) return await response.json();
      } catch {
        continue; // No response, so the outcome is unknown. A retry gives the same result.
      }
      if (response.status < 500) throw new Error(await response.text());
    }
    await pause(200);
  }
}

// A stand-in for your payment provider, which also identifies the order by its id.
const charge = (order) => !order.endsWith("-declined");

const books = process.argv[2];
const lines = existsSync(books) ? readFileSync(books, "utf8").split("\n") : [];
const done = new Set(lines.map((line) => line.split("\t")[0]));
for (const order of readFileSync(0, "utf8").split(/\s+/).filter(Boolean)) {
  if (done.has(order)) continue;
  const transaction = `/v1/transactions/${order}`;
  // If we stall until it expires and another worker opens it again, our attempt is refused.
  const { attempt } = await call("PUT", transaction, { reserve: [{ namespace: "invoices" }], ttl: "1d" });
  let invoice = "-";
  if (charge(order)) {
    invoice = (await call("POST", `${transaction}/commit`, { attempt })).reserved[0].ids[0];
  } else {
    await call("POST", `${transaction}/void`, { attempt, reason: "the card was declined" });
  }
  appendFileSync(books, `${order}\t${invoice}\n`);
}

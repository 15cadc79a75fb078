#!/usr/bin/env node
// Snowflakes of the library @sapphire/snowflake, with a worker number leased from the cluster. IDs are generated\n// in this process, which only contacts the cluster every ten seconds to renew the lease.
//
// usage: npm install @sapphire/snowflake
//        leased_snowflakes.mjs COUNT     (a hundred a second; TIDEMARK_ENDPOINTS names other nodes)
import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { Snowflake } from "@sapphire/snowflake";

const nodes = (process.env.TIDEMARK_ENDPOINTS ?? "http://127.0.0.1:8080,http://127.0.0.1:8081").split(",");
const key = process.env.TIDEMARK_API_KEY;
const headers = key ? { authorization: `Bearer ${key}` } : {};

// Unique to this run, because the next run does not know which timestamps this one used.
const path = `/v1/worker-pools/orders/leases/${randomUUID()}`;

const PER_MILLISECOND = 4096;
const snowflakes = new Snowflake(new Date("2020-01-01")); // The epoch of TSIDs, so that both can share a pool.
let lease = { worker: 0, notBefore: 0, notAfter: 0 };
let last = 0;
let made = 0;

// Tries each node until one responds. If none does, the next renewal tries again.
async function renew() {
  for (const node of nodes) {
    try {
      const response = await fetch(node + path, {
        method: "PUT", headers, body: JSON.stringify({ bits: 10, ttl: "30s" }), signal: AbortSignal.timeout(5000),
      });
      const body = await response.json();
      if (response.ok) {
        lease = { worker: body.worker, notBefore: Date.parse(body.not_before), notAfter: Date.parse(body.not_after) };
        return;
      }
      console.error(body);
    } catch (error) {
      console.error(`${node}: ${error.cause ?? error}`);
    }
  }
}

// Timestamps stay within the lease and never decrease, whatever the system clock reads.
function next() {
  let time = Math.max(Date.now(), lease.notBefore, last);
  if (time === last && made === PER_MILLISECOND) time++;
  if (time >= lease.notAfter) throw new Error("the worker number is lost: no node has renewed it in time");
  made = time === last ? made + 1 : 1;
  last = time;
  // The library splits the ten worker bits into two fields.
  return snowflakes.generate({
    timestamp: time, workerId: BigInt(lease.worker >> 5), processId: BigInt(lease.worker & 31),
  });
}

await renew();
setInterval(renew, 10_000).unref();
for (let count = Number(process.argv[2]); count > 0; count--) {
  console.log(String(next()));
  await pause(10);
}

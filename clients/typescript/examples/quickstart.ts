import { Client } from "tidemark-client";

const urls = process.env.TIDEMARK_ENDPOINTS ?? "http://127.0.0.1:8080";
const client = new Client(urls, { apiKey: process.env.TIDEMARK_API_KEY });

console.log(await client.generate("orders"));
console.log(await client.generateFor("invoices", "order-8800")); // The same number on every run.

const paid = await client.transaction({ id: "order-8801", reserve: { invoices: 1 } }, (tx) => {
  console.log(`charging ${tx.id}`); // Throw to void. Skipped if the order has already ended.
});
console.log(paid.ids("invoices")[0]);

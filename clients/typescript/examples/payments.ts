import { Client, OutcomeUnknownError } from "tidemark-client";

const urls = process.env.TIDEMARK_ENDPOINTS ?? "http://127.0.0.1:8080";
const client = new Client(urls, { apiKey: process.env.TIDEMARK_API_KEY });
const refundUrl = process.env.REFUND_URL ?? "http://127.0.0.1:9000/refund";
const order = process.argv[2] ?? "order-8812";

try {
  const paid = await client.transaction({ id: order, reserve: { invoices: 1 } }, async (tx) => {
    await tx.compensate({ url: refundUrl, body: { order } });
    console.log(`charged ${order}`); // Call your payment provider here, idempotently.
  });
  console.log(paid.ids("invoices")[0]);
} catch (error) {
  if (!(error instanceof OutcomeUnknownError)) throw error;
  console.error(`${order} may be committed. Don't refund it; run this again.`);
  process.exitCode = 1;
}

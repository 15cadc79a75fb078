import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type ServerResponse } from "node:http";
import type { AddressInfo, Server } from "node:net";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { Client, TidemarkError } from "tidemark-client";

export interface Received {
  line: string;
  headers: IncomingHttpHeaders;
  body: Record<string, unknown>;
}

export type Reply = (response: ServerResponse, request: Received) => void;

export const drop: Reply = (response) => response.destroy();

/** Sends the headers, and never finishes the body. */
export const stall: Reply = (response) => response.write("{");

export function json(body: object, status = 200, headers: Record<string, string> = {}): Reply {
  return (response) => response.writeHead(status, headers).end(JSON.stringify(body));
}

export function problem(status: number, code: string, retryAfterSeconds?: number): Reply {
  const retryable = retryAfterSeconds !== undefined;
  const body = { code, detail: "as scripted", outcome: "refused", retryable };
  return json(body, status, retryable ? { "retry-after": String(retryAfterSeconds) } : {});
}

/** Listens on a free port, and returns the host and port. */
export async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

export function stop(server: Server & { closeAllConnections(): void }): void {
  server.close();
  server.closeAllConnections();
}

/** Starts two nodes that share one script of replies. The last reply repeats. */
export async function fakeCluster(t: TestContext, ...script: Reply[]) {
  const requests: Received[] = [];
  const startNode = async () => {
    const server = createServer((request, response) => {
      const reply = (raw: string) => {
        const body = JSON.parse(raw || "{}") as Received["body"];
        const line = `${request.method} ${request.url}`;
        const received = { line, headers: request.headers, body };
        requests.push(received);
        (script[requests.length - 1] ?? script.at(-1))?.(response, received);
      };
      text(request).then(reply, () => response.destroy());
    });
    t.after(() => stop(server));
    return `http://${await listen(server)}`;
  };
  const urls = [await startNode(), await startNode()];
  const client = new Client(urls, { apiKey: "tmk_test" });
  return { client, urls, requests, lines: () => requests.map((request) => request.line) };
}

export async function errorOf(call: Promise<unknown>): Promise<TidemarkError> {
  const result = await call.catch((error: unknown) => error);
  assert.ok(result instanceof TidemarkError);
  return result;
}

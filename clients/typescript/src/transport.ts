import { subscribe } from "node:diagnostics_channel";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { text } from "node:stream/consumers";
import type { TLSSocket } from "node:tls";

export interface HttpRequest {
  method: string;
  headers: Record<string, string>;
  body?: string;
  signal: AbortSignal;
}

export interface HttpResponse {
  status: number;
  retryAfter: string;
  leads: string;
  body: string;
}

/** Sends one request and reads the whole response, without retries or redirects. */
export type Transport = (url: string, request: HttpRequest) => Promise<HttpResponse>;

/** A TLS error looks the same before and after the request was sent, so its origin is recorded. */
const connectErrors = new WeakSet<object>();

subscribe("undici:client:connectError", (message) => {
  const { error } = message as { error: unknown };
  if (typeof error === "object" && error !== null) connectErrors.add(error);
});

export function fetchTransport(custom?: typeof fetch): Transport {
  return async (url, init) => {
    // Next.js replaces `fetch` with one that can cache POST responses, which would repeat IDs.
    const options = { ...init, redirect: "manual", cache: "no-store" } as const;
    const response = await (custom ?? fetch)(url, options);
    return {
      status: response.status,
      retryAfter: response.headers.get("retry-after") ?? "",
      leads: response.headers.get("tidemark-leader") ?? "",
      body: await response.text(),
    };
  };
}

/** Node's `fetch` accepts a CA only for the whole process, or through another package. */
export function privateCaTransport(ca: string | Uint8Array): Transport {
  const pem = typeof ca === "string" ? ca : new TextDecoder().decode(ca);
  if (!pem.includes("-----BEGIN ")) {
    throw new TypeError("ca must be the contents of a PEM file, not its path");
  }
  const agent = new Agent({ ca: pem, keepAlive: true, timeout: 5_000 });
  const plain = fetchTransport();
  return async (url, init) => {
    if (url.startsWith("http:")) return plain(url, init);
    const { body, ...options } = init;
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      let connected = false;
      const outgoing = request(url, { ...options, agent }, resolve);
      outgoing
        .on("socket", (socket) => {
          connected = (socket as TLSSocket).authorized || outgoing.reusedSocket;
          if (!connected) socket.once("secureConnect", () => (connected = true));
        })
        .on("error", (error) => {
          if (!connected) connectErrors.add(error);
          reject(error);
        })
        .end(body);
    });
    return {
      status: response.statusCode ?? 0,
      retryAfter: response.headers["retry-after"] ?? "",
      leads: String(response.headers["tidemark-leader"] ?? ""),
      body: await text(response),
    };
  };
}

/** Returns whether the error proves that the request was not sent. In doubt, it was. */
export function failedToConnect(error: unknown): boolean {
  if (typeof error !== "object" || error === null) return false;
  const { syscall, message, cause } = error as NodeJS.ErrnoException;
  return (
    connectErrors.has(error) ||
    syscall === "connect" ||
    syscall === "getaddrinfo" ||
    message === "bad port" ||
    failedToConnect(cause)
  );
}

import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { text } from "node:stream/consumers";

export interface HttpRequest {
  method: string;
  headers: Record<string, string>;
  body?: string;
  signal: AbortSignal;
}

export interface HttpResponse {
  status: number;
  retryAfter: string;
  body: string;
}

/** Sends one request and reads the whole response, without retries or redirects. */
export type Transport = (url: string, request: HttpRequest) => Promise<HttpResponse>;

export function fetchTransport(custom?: typeof fetch): Transport {
  return async (url, init) => {
    const response = await (custom ?? fetch)(url, { ...init, redirect: "manual" });
    return {
      status: response.status,
      retryAfter: response.headers.get("retry-after") ?? "",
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
      request(url, { ...options, agent }, resolve)
        .on("error", reject)
        .end(body);
    });
    return {
      status: response.statusCode ?? 0,
      retryAfter: response.headers["retry-after"] ?? "",
      body: await text(response),
    };
  };
}

const CONNECT_CODES = /CERT|^UNABLE_TO_VERIFY_|_HANDSHAKE_FAILURE$|^UND_ERR_CONNECT_TIMEOUT$/;

/** These failures have no code of their own. */
const CONNECT_MESSAGES = /^bad port$|wrong version number|before secure TLS connection/;

/** Returns whether the error proves that the request was not sent. In doubt, it was. */
export function failedToConnect(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  if (error instanceof AggregateError) return error.errors.every(failedToConnect);
  const { code = "", syscall }: NodeJS.ErrnoException = error;
  return (
    syscall === "connect" ||
    syscall === "getaddrinfo" ||
    CONNECT_CODES.test(code) ||
    CONNECT_MESSAGES.test(error.message) ||
    failedToConnect(error.cause)
  );
}

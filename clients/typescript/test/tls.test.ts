import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { RequestListener } from "node:http";
import { createServer } from "node:https";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { promisify } from "node:util";
import { Client } from "tidemark-client";
import { listen, stop } from "./fake-cluster.js";

const pem = selfSigned();
const deadlineMs = 2_000;
const issue: RequestListener = (_, response) => response.end('{"id":"1"}');

function selfSigned(): Buffer {
  const command =
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - " +
    "-subj /CN=test -addext subjectAltName=IP:127.0.0.1";
  return execFileSync("openssl", command.split(" "), { stdio: "pipe" });
}

async function startNode(t: TestContext, listener?: RequestListener) {
  const server = createServer({ key: pem, cert: pem }, listener);
  t.after(() => stop(server));
  return { server, url: `https://${await listen(server)}` };
}

/** Receives each request, and then writes plain text into the TLS stream, as a broken tunnel can. */
async function startCorruptingNode(t: TestContext): Promise<string> {
  const { server, url } = await startNode(t);
  server.on("connection", (raw: Socket) => {
    server.once("request", () => raw.write("HTTP/1.1 502 Bad Gateway\r\n\r\n"));
  });
  return url;
}

test("a private CA is trusted only if it is given", async (t) => {
  const { server, url } = await startNode(t, issue);
  assert.equal(await new Client(url, { ca: pem }).generate("orders"), "1");
  server.on("request", () => assert.fail("the request was sent"));
  for (const ca of [undefined, selfSigned()]) {
    const call = new Client(url, { ca, deadlineMs }).generate("orders");
    await assert.rejects(call, { kind: "unavailable", message: /certif/ });
  }
});

test("a request that is dropped on a reused connection leaves the outcome unknown", async (t) => {
  const { server, url } = await startNode(t);
  const client = new Client(url, { ca: pem, deadlineMs });
  server.once("request", issue);
  await client.generate("orders", { deadlineMs: 30_000 });
  server.once("request", () => stop(server));
  await assert.rejects(client.generate("orders"), { kind: "unknown" });
});

test("a TLS error after the handshake leaves the outcome unknown", async (t) => {
  const client = new Client(await startCorruptingNode(t), { ca: pem, deadlineMs });
  await assert.rejects(client.generate("orders"), { kind: "unknown", message: /SSL/ });
});

test("with fetch too, a TLS error after the handshake leaves the outcome unknown", async (t) => {
  const directory = mkdtempSync(join(tmpdir(), "tidemark-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const env = { NODE_EXTRA_CA_CERTS: join(directory, "ca.pem") };
  writeFileSync(env.NODE_EXTRA_CA_CERTS, pem);
  const script = `const { Client } = require("tidemark-client");
    new Client("${await startCorruptingNode(t)}", { deadlineMs: 3000 }).generate("orders")`;
  const run = promisify(execFile)(process.execPath, ["-e", script], { env });
  await assert.rejects(run, { stderr: /OutcomeUnknownError: no_answer/ });
});

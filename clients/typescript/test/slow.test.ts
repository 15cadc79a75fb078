import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Client, type ClientOptions, type TidemarkError } from "tidemark-client";

type Step = [afterMs: number, status: number];
const HANG: Step = [1e9, 200];

/** Runs one call with a deadline of 10 s in simulated time. The last step repeats. */
async function simulate(t: TestContext, nodes: number, script: Step[], options?: ClientOptions) {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  t.mock.method(performance, "now", () => Date.now());
  const running = new Set<unknown>();
  let sent = 0;
  const fetch = (_url: unknown, { signal }: RequestInit = {}) =>
    new Promise<Response>((resolve, reject) => {
      const [afterMs, status] = script[sent++] ?? script.at(-1) ?? HANG;
      const body = JSON.stringify({ id: "1", code: "scripted", outcome: "refused" });
      running.add(signal);
      signal?.addEventListener("abort", () => {
        running.delete(signal);
        reject(new Error("aborted"));
      });
      setTimeout(() => {
        running.delete(signal);
        resolve(new Response(body, { status, headers: { "retry-after": "60" } }));
      }, afterMs);
    });
  const urls = Array.from({ length: nodes }, (_, index) => `http://n${index}.invalid`);
  let result: string | undefined;
  new Client(urls, { ...options, fetch }).generate("orders").then(
    (id) => (result = id),
    (error: TidemarkError) => (result = error.kind),
  );
  while (result === undefined) {
    assert.ok(running.size <= 3 && Date.now() < 10_200);
    t.mock.timers.tick(50);
    await setImmediate();
  }
  assert.equal(running.size, 0);
  return [result, Math.floor(Date.now() / 1000)];
}

const cases: [name: string, script: Step[], result: string, seconds: number][] = [
  ["a slow response succeeds", [[8_000, 200]], "1", 8],
  ["a hanging request is failed over after a third", [HANG, [1, 200]], "1", 3],
  ["a slow response after a hanging one succeeds", [HANG, [5_000, 200]], "1", 8],
  [
    "a slow response is awaited if retries are turned away",
    [
      [8_000, 200],
      [1, 503],
    ],
    "1",
    8,
  ],
  [
    "a slow refusal is definite if the retries were",
    [
      [8_000, 403],
      [1, 503],
    ],
    "refused",
    8,
  ],
  ["a refusal beside a running request is not definite", [HANG, [1, 403]], "unknown", 3],
  ["hanging requests end at the deadline", [HANG], "unknown", 10],
];

for (const [name, script, ...expected] of cases) {
  for (const nodes of [1, 3]) {
    test(`in a cluster of ${nodes}, ${name}`, async (t) => {
      assert.deepEqual(await simulate(t, nodes, script), expected);
    });
  }
}

test("a late 401 for a replaced token doesn't end the call", async (t) => {
  const options: ClientOptions = { credentials: ({ refresh }) => (refresh ? "new" : "old") };
  const script: Step[] = [
    [4_000, 401],
    [1, 401],
    [1_000, 200],
  ];
  assert.deepEqual(await simulate(t, 3, script, options), ["1", 4]);
});

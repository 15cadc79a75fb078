import assert from "node:assert/strict";
import { test } from "node:test";
import { verifyWebhook, WebhookVerificationError } from "tidemark-client";

// The test vector of Standard Webhooks, after a signature that doesn't match.
const secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
const id = "msg_p5jXN8AQM9LWM0D4loKWxJek";
const now = 1_614_265_330_000;
const body = '{"test": 2432232314}';
const headers = {
  "Webhook-Id": id,
  "Webhook-Timestamp": String(now / 1000),
  "Webhook-Signature": "v1,b2xk v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
};

test("one matching signature is enough", (t) => {
  t.mock.timers.enable({ apis: ["Date"], now });
  assert.equal(verifyWebhook(secret, headers, body), id);
  assert.equal(verifyWebhook(secret, new Headers(headers), Buffer.from(body)), id);
});

test("a changed body, missing headers and an empty secret are rejected", (t) => {
  t.mock.timers.enable({ apis: ["Date"], now });
  assert.throws(() => verifyWebhook(secret, headers, `${body} `), WebhookVerificationError);
  assert.throws(() => verifyWebhook(secret, {}, body), WebhookVerificationError);
  assert.throws(() => verifyWebhook("", headers, body), TypeError);
});

for (const seconds of [-301, 301]) {
  test(`a timestamp that is off by ${seconds} s is rejected`, (t) => {
    t.mock.timers.enable({ apis: ["Date"], now: now + seconds * 1000 });
    assert.throws(() => verifyWebhook(secret, headers, body), /five minutes/);
  });
}

test("a parsed body is reported as the caller's mistake", () => {
  assert.throws(() => verifyWebhook(secret, headers, {} as never), /not parsed JSON/);
});

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { isModuleNamespaceObject } from "node:util/types";
import * as imported from "tidemark-client";

test("require gets CommonJS, with the same classes as import", () => {
  const required = createRequire(import.meta.url)("tidemark-client") as typeof imported;
  assert.ok(!isModuleNamespaceObject(required));
  assert.equal(required.OutcomeUnknownError, imported.OutcomeUnknownError);
});

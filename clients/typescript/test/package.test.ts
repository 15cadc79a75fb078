import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { test } from "node:test";
import { isModuleNamespaceObject } from "node:util/types";
import * as imported from "tidemark-client";

test("require gets CommonJS, with the same classes as import", () => {
  const required = createRequire(import.meta.url)("tidemark-client") as typeof imported;
  assert.ok(!isModuleNamespaceObject(required));
  assert.equal(required.OutcomeUnknownError, imported.OutcomeUnknownError);
});

test("the required fake is an imported Client", () => {
  const testing = createRequire(import.meta.url)("tidemark-client/testing") as {
    FakeClient: new () => unknown;
  };
  assert.ok(new testing.FakeClient() instanceof imported.Client);
});

test("bundlers get ES modules", () => {
  const script = `import * as main from "tidemark-client";
    import { FakeClient } from "tidemark-client/testing";
    const fake = new FakeClient();
    console.log(["default" in main, fake instanceof main.Client, await fake.generate("a")].join());`;
  const options = ["--conditions=module", "--input-type=module", "-e", script];
  assert.equal(String(execFileSync(process.execPath, options)), "false,true,1\n");
});

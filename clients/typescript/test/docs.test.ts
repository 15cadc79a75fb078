import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const read = (path: string) => readFileSync(path, "utf8");

test("the README shows the example that CI runs", () => {
  assert.ok(read("README.md").includes(read("examples/quickstart.ts")));
});

test("ProblemCode lists the documented codes", () => {
  const documented = read("../../docs/reference/errors.md").match(/\w+(?=` \| \d{3} \|)/g);
  const declared = read("src/codes.ts").match(/(?<=^ {2}\| ")\w+/gm);
  assert.ok(documented);
  assert.deepEqual(new Set(declared), new Set(documented));
});

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import ts from "typescript";

function importsOf(file: string): string[] {
  return ts
    .preProcessFile(readFileSync(file, "utf8"))
    .importedFiles.filter(({ fileName }) => fileName.startsWith("."))
    .map(({ fileName }) => join(dirname(file), fileName.replace(/\.js$/, ".ts")));
}

test("no imports form a cycle, not even those of types", () => {
  const checked = new Set<string>();
  const visit = (file: string, importers: string[]) => {
    const chain = [...importers, file];
    assert.ok(!importers.includes(file), chain.join(" imports "));
    if (checked.has(file)) return;
    checked.add(file);
    for (const imported of importsOf(file)) visit(imported, chain);
  };
  for (const file of globSync("src/**/*.ts")) visit(file, []);
  assert.ok(checked.has(join("src", "index.ts")));
});

// Calls modules of the console directly. They need no browser.

import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import type { Cluster, Finding, Member, Namespace, ReconciliationReport, Traffic } from '#api';
import type * as Csv from '../../../http-api/src/main/resources/console/core/csv.js';
import type * as Rates from '../../../http-api/src/main/resources/console/core/rates.js';
import type * as Verdict from '../../../http-api/src/main/resources/console/core/verdict.js';
import type * as ComparisonRows from '../../../http-api/src/main/resources/console/pages/register/comparison-rows.js';
import type * as FileWords from '../../../http-api/src/main/resources/console/pages/register/file-words.js';
import type * as RuleFields from '../../../http-api/src/main/resources/console/pages/rule-fields.js';

/** By its path, a file without a package.json above it would be loaded as CommonJS. */
function load(module: string) {
  const source = readFileSync(new URL(`../../../http-api/src/main/resources/console/${module}`, import.meta.url));
  return import(`data:text/javascript;base64,${source.toString('base64')}`);
}

const { sampleBetween }: typeof Rates = await load('core/rates.js');
const { verdictOf }: typeof Verdict = await load('core/verdict.js');
const { spreadsheetCsv }: typeof Csv = await load('core/csv.js');
const { comparisonRows }: typeof ComparisonRows = await load('pages/register/comparison-rows.js');
const { withoutFlags }: typeof FileWords = await load('pages/register/file-words.js');
const { patchOf, valuesOfRule }: typeof RuleFields = await load('pages/rule-fields.js');

/** A node's IDs, and its requests that took up to 1 ms, up to 10 ms, and any time. */
type Counters = [ids: number, fast: number, slow: number, all: number];

function reading(seconds: number, nodes: Record<string, Counters>, errors = 0): Traffic {
  const time = new Date(seconds * 1000).toISOString();
  return {
    time,
    nodes: Object.entries(nodes).map(([name, [ids, ...counts]]) => ({
      name,
      role: 'voter',
      incarnation: null,
      time,
      ids,
      errors,
      requests: counts[2],
      latency_buckets: [1000, 10_000, null].map((bound, index) => ({ le_micros: bound, count: counts[index] })),
    })),
  };
}

test('rates add up the nodes, and percentiles are interpolated within a bucket', () => {
  const before = reading(10, { n1: [100, 5, 5, 5], n2: [0, 0, 0, 0] });
  const after = reading(12, { n1: [300, 55, 55, 55], n2: [100, 0, 50, 50] });
  expect(sampleBetween(before, after)).toEqual({
    seconds: 12,
    idsPerSecond: 150,
    medianMillis: 1,
    p99Millis: 9.82,
    errorPercent: 0,
  });
});

test('a node that is new or was restarted is left out', () => {
  const before = reading(10, { n1: [900, 9, 9, 9], n2: [0, 0, 0, 0] });
  const after = reading(12, { n1: [4, 1, 1, 1], n2: [20, 2, 2, 2], n3: [5000, 7, 7, 7] });
  expect(sampleBetween(before, after).idsPerSecond).toBe(10);
  expect(sampleBetween(before, reading(12, { n1: [4, 1, 1, 1] })).idsPerSecond).toBeNull();
});

test('without requests the rate is 0, and there is no latency', () => {
  const idle = sampleBetween(reading(10, { n1: [7, 1, 1, 1] }), reading(12, { n1: [7, 1, 1, 1] }));
  expect(idle).toMatchObject({ idsPerSecond: 0, medianMillis: null, p99Millis: null });
});

test('requests in the overflow bucket count as the highest bound', () => {
  const stalled = sampleBetween(reading(10, { n1: [0, 0, 0, 0] }), reading(12, { n1: [8, 0, 0, 8] }));
  expect(stalled).toMatchObject({ medianMillis: 10, p99Millis: 10 });
});

test('the error rate is the share of requests that failed', () => {
  const rate = (before: number, after: number) =>
    sampleBetween(reading(10, { n1: [0, 0, 0, 0] }, before), reading(12, { n1: [3, 3, 3, 3] }, after)).errorPercent;
  expect(rate(5, 6)).toBe(25);
});

const STORED = {
  name: 'invoices',
  kind: 'sequence',
  mode: 'gapless',
  template: 'INV-{date:yyyy}-{seq:6}',
  reset: 'yearly',
  zone: 'Europe/Lisbon',
  late: '5d',
  max: '9223372036854775807',
  range_size_min: '7',
  description: 'Invoices',
  labels: { team: 'finance', query: 'a=b' },
} as unknown as Namespace;

const patchAfter = (changes: Record<string, string>) => patchOf({ ...valuesOfRule(STORED), ...changes }, STORED);

test('an untouched form patches nothing', () => {
  expect(patchAfter({})).toEqual({});
});

test('a field that is emptied or no longer applies is removed', () => {
  expect(patchAfter({ max: '' })).toEqual({ max: null });
  expect(patchAfter({ reset: 'none' })).toEqual({ reset: 'none', late: null });
});

test('numbers may be grouped as pages show them', () => {
  expect(patchAfter({ start: '48,211', max: '1 000 000', step: '1,5', description: '1,000' })).toEqual({
    start: '48211',
    max: '1000000',
    step: '1,5',
    description: '1,000',
  });
});

test('labels are added and removed one by one', () => {
  expect(patchAfter({ labels: 'query=a=b\n\n owner = ana ' })).toEqual({
    labels: { team: null, query: 'a=b', owner: 'ana' },
  });
  expect(patchAfter({ labels: '' })).toEqual({ labels: { team: null, query: null } });
});

test("the file reader's advice names controls, and leaves quoted cells alone", () => {
  expect(withoutFlags('has no ref; name the column, such as --column ref=Order')).toBe(
    'It has no ref; name the column under “Order or ref”',
  );
  expect(withoutFlags("date '--year' is unclear; pass --date-format dmy, mdy or ymd")).toBe(
    "Date '--year' is unclear; use “Date format”",
  );
});

test('text stays text in a spreadsheet', () => {
  expect(spreadsheetCsv([['Größe', '007', '=1+1', 'TRUE', 'a;b', '"', 7, null]], ';')).toBe(
    '\uFEFFGröße;"=""007""";"=""=1+1""";"=""TRUE""";"a;b";"=""""""""";7;\r\n',
  );
  expect(spreadsheetCsv([['1'.repeat(128)]])).toContain('1""&""1"""');
});

test('the file of a truncated comparison says so', () => {
  const report = {
    only_here: [{ id: 'A-1', differences: [] }],
    only_here_count: 1200,
    only_in_file: [],
    differing: [],
  };
  expect(comparisonRows(report as unknown as ReconciliationReport).map(([first]) => first)).toEqual([
    'Finding',
    'Incomplete: “Only in the register” has only the first 1 of 1200 documents',
    'Only in the register',
  ]);
});

test('the verdict says whether the cluster serves, and how many failures it survives', () => {
  const [leader, up, down, drained] = [{ raft_role: 'leader', term: 2 }, {}, { state: 'down' }, { draining: true }];
  function verdict(states: object[], ...found: [severity: string, check: string][]) {
    const members = states.map((state, n) => ({ name: `n${n + 1}`, role: 'voter', state: 'up', ...state }) as Member);
    const { tone, title, detail } = verdictOf(
      { members, issuers: [], self: 'n1' } as unknown as Cluster,
      found.map(([severity, check]) => ({ severity, check }) as Finding),
    );
    return `${tone}: ${title}. ${detail}`;
  }

  expect(verdict([leader])).toBe('good: The cluster is serving. n1 is its only member.');
  expect(verdict([leader, up, up], ['warning', 'access'])).toMatch(/^good: .*if one node fails/);
  expect(verdict([leader, up, up, up, up])).toMatch(/^good: .*if 2 nodes fail/);
  expect(verdict([leader, down, up])).toMatch(/^warning: .*serving without n2\..*One more failure/);
  expect(verdict([leader, drained, drained])).toMatch(/without n2 and n3\. 1 of 3 nodes is ready.*One more failure/);
  expect(verdict([{ raft_role: 'leader', term: 1 }, leader, up])).toContain('n2 leads');

  expect(verdict([leader, down, down])).toMatch(/^bad: .*no quorum/);
  expect(verdict([leader, down, down, { role: 'listener' }])).toMatch(/^bad: .*no quorum.*1 of 3 voters/);
  expect(verdict([up, { ...leader, ...down }, up])).toMatch(/^bad: .*no leader/);
  expect(verdict([{ ...leader, ready: false }, drained, { trouble: 'stalled' }])).toMatch(/^bad: .*not serving/);

  expect(verdict([leader, up, up], ['critical', 'progress'])).toMatch(/^bad: .*may fail requests/);
  expect(verdict([leader, up, up], ['warning', 'requests'])).toMatch(/^warning: .*failing some requests/);
  expect(verdict([leader, up, drained], ['warning', 'requests'])).toContain('serving without n3');
  expect(verdict([leader, up, up], ['critical', 'disk'])).toMatch(/^warning: .*serving, but needs attention/);
});

test('without a quorum or a leader, the verdict says whether the node still issues IDs', () => {
  for (const state of ['down', 'up']) {
    const members = ['up', state, state].map((each, n) => ({ name: `n${n + 1}`, role: 'voter', state: each }));
    const cluster = { members, issuers: [], self: 'n1' } as unknown as Cluster;
    expect(verdictOf(cluster, []).detail).toContain('n1 issues only the IDs that it has reserved');
    expect(verdictOf({ ...cluster, stopped: true }, []).detail).toContain('n1 issues no IDs');
  }
});

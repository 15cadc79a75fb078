// The demo cluster that ../../run has started, and its API for arranging and checking what a test does.

import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Key, Namespace } from '#api';

const output = readFileSync(new URL('../../target/demo.log', import.meta.url), 'utf8');

export const nodes = [...output.matchAll(/^(n\d) +(http:\S+) +\S+:(\d+) +(\d+) /gm)].map(
  ([, name, url, raftPort, pid]) => ({
    name,
    url,
    raftPort: Number(raftPort),
    pid: Number(pid),
  }),
);

/** The node that serves the console. It also gets the tests' own requests, so it has seen their effects. */
export const origin = nodes[0].url;

export const rootKey = output.match(/^Root key: +(\S+)/m)?.[1] ?? '';

/** The sample shop's receiver of compensations. It accepts all, except those to /courier. */
export const webhooks = `http://127.0.0.1:${Number(new URL(origin).port) + nodes.length}/undo`;

const ATTEMPTS_MAX = 20;

/** Sends a request such as "GET /v1/keys". As clients should, it repeats one that an election made the node refuse. */
export async function send(request: string, body?: unknown, key = rootKey): Promise<Response> {
  const [method, path] = request.split(' ');
  for (let attempt = 1; ; attempt++) {
    const response = await fetch(origin + path, {
      method,
      // Without keep-alive, no request can meet a connection that the node is closing.
      headers: { Authorization: `Bearer ${key}`, Connection: 'close' },
      body: JSON.stringify(body),
    });
    if (response.status !== 503 || attempt === ATTEMPTS_MAX) return response;
  }
}

/** Returns the JSON of a request that must succeed. */
export async function api<T = unknown>(request: string, body?: unknown, key = rootKey): Promise<T> {
  const response = await send(request, body, key);
  if (!response.ok) throw new Error(`${request}: ${response.status} ${await response.text()}`);
  return response.json();
}

/** Returns a name that no other test or earlier run has used. */
export function unique(prefix: string) {
  return `${prefix}-${randomBytes(4).toString('hex')}`;
}

export async function newKey(role: string, { namespaces, tenant }: { namespaces?: string[]; tenant?: string } = {}) {
  const body = { description: `Test of ${role}`, grants: [{ role, namespaces }] };
  const { id, key } = await api<Key>(`POST /v1/keys${tenant ? `?tenant=${tenant}` : ''}`, body);
  return { id, secret: key ?? '' };
}

/** Creates a gapless sequence, by default with IDs such as NAME-0001. */
export async function newSequence(prefix: string, rule: object = {}) {
  const name = unique(prefix);
  await api(`PUT /v1/namespaces/${name}`, { kind: 'sequence', mode: 'gapless', template: `${name}-{seq:4}`, ...rule });
  return name;
}

export async function issue(namespace: string, ref?: string) {
  return (await api<{ id: string }>('POST /generate', { namespace, ref })).id;
}

export async function importDocuments(namespace: string, documents: object[]) {
  await api(`POST /v1/namespaces/${namespace}/documents/import`, { documents });
}

/** Opens a transaction that holds a number, with a compensation for each of the shop's services. */
export async function openTransaction(namespace: string, services: string[] = [], ref?: string) {
  const id = unique('tx');
  await api(`PUT /v1/transactions/${id}`, {
    ref,
    ttl: '1h',
    reserve: [{ namespace, number_at: 'reserve' }],
    compensations: services.map((service) => ({ url: `${webhooks}/${service}` })),
  });
  return id;
}

/** Returns the year of the sample shop's current invoices. */
export async function invoiceYear() {
  return Number((await api<Namespace>('GET /v1/namespaces/invoices')).period);
}

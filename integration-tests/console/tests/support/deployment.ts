// What the demo lacks: a load balancer in front of it, and a copy of it that serves HTTPS and has an issuer.

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { createServer, get } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from '@playwright/test';
import { nodes, send } from './cluster';

const launcher = join(import.meta.dirname, '../../../../tidemark');
const logs = join(import.meta.dirname, '../../target/cluster');
const directory = join(logs, 'copy');
const env = { TIDEMARK_JAVA_OPTS: '-XX:TieredStopAtLevel=1', ...process.env };

const [COPY_PORT, ISSUER_PORT] = [5, 6].map((offset) => Number(new URL(nodes[0].url).port) + offset);
const RAFT_PORT = nodes[0].raftPort + 5;
const TLS = ['--tls-certificate=certs/https-web/https.crt', '--tls-key=certs/https-web/https.key'];
const PEERS = `--peers=copy=127.0.0.1:${RAFT_PORT}`;

const read = (file: string) => readFileSync(join(directory, file));

async function tidemark(...args: string[]) {
  return (await promisify(execFile)(launcher, args, { cwd: directory, env })).stdout;
}

export class Deployment {
  readonly copy = `https://127.0.0.1:${COPY_PORT}`;
  readonly issuer = `https://127.0.0.1:${ISSUER_PORT}`;
  balancer = '';
  /** The names of the nodes that the load balancer has used. */
  readonly balanced = new Set<string>();
  /** The demo's keys don't work on the copy. */
  copyKey = '';
  readonly #processes: ChildProcess[] = [];
  #closeBalancer = () => {};

  /** Restores a backup of the demo as a drill does, which makes its pending compensations dead. */
  async start() {
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory);
    writeFileSync(join(directory, 'backup'), await (await send('GET /v1/cluster/snapshot')).bytes());
    const settings = { name: 'copy', data_dir: 'data', peers: `copy=127.0.0.1:${RAFT_PORT}`, cluster_id_file: 'none' };
    writeFileSync(join(directory, 'copy.yaml'), JSON.stringify(settings));
    const [restored] = await Promise.all([
      tidemark('snapshot', 'restore', 'backup', '--config=copy.yaml', '--raise-by=0', '--old-cluster-stopped'),
      tidemark('certs', 'init').then(() => tidemark('certs', 'https', 'web', '--host=127.0.0.1')),
    ]);
    this.copyKey = restored.match(/tmk_\w+/)?.[0] ?? '';
    await Promise.all([
      this.#serve(this.copy, 'server', '--config=copy.yaml'),
      this.#serve(this.issuer, 'issuer', '--name=edge', PEERS),
      this.#balance(),
    ]);
  }

  async stop() {
    this.#closeBalancer();
    await Promise.all(this.#processes.map((each) => each.kill('SIGKILL') && once(each, 'exit')));
  }

  async #serve(url: string, command: string, ...args: string[]) {
    const log = openSync(join(logs, `copy-${command}.log`), 'w');
    this.#processes.push(
      spawn(launcher, [command, `--http=${new URL(url).host}`, ...TLS, ...args], {
        cwd: directory,
        env,
        stdio: ['ignore', log, log],
      }),
    );
    const readiness = () =>
      new Promise((resolve) =>
        get(`${url}/health/readiness`, { ca: read('certs/authority.crt'), agent: false }, (response) =>
          resolve(response.resume().statusCode),
        ).on('error', resolve),
      );
    await expect.poll(readiness, { intervals: [200], timeout: 180_000 }).toBe(200);
  }

  /** Ends TLS, and sends each request to the next of the demo's nodes. */
  async #balance() {
    let turn = 0;
    const tls = { cert: read('certs/https-web/https.crt'), key: read('certs/https-web/https.key') };
    const server = createServer(tls, (incoming, outgoing) => {
      const node = nodes[turn++ % nodes.length];
      this.balanced.add(node.name);
      const headers = { ...incoming.headers, 'x-forwarded-for': '192.0.2.7', 'x-forwarded-proto': 'https' };
      const forwarded = request(node.url, { method: incoming.method, path: incoming.url, headers }, (response) =>
        response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers)),
      );
      incoming.pipe(forwarded).on('error', () => outgoing.destroy());
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    this.balancer = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    this.#closeBalancer = () => server.close().closeAllConnections();
  }
}

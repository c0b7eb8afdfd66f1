import { databaseOf, filesOfApp, ingressOf, serviceOf } from '../../../test/project/trial/sample-apps.ts';
import type { WorkloadFacts } from './floor.ts';

/** A project, what it declares, and what its trial must find. */
export interface BenchApp {
  readonly files: Readonly<Record<string, string>>;
  readonly workloads: readonly WorkloadFacts[];
  readonly verdict: 'passed' | 'failed';
  /** Without those that are not tried. */
  readonly scenarioCount: number;
}

const shop = { replicas: 2, warmUpMs: 2000, probePeriodMs: 1000, preStopMs: 5000 };
const api = { replicas: 2, probePeriodMs: 5000, graceMs: 30_000 };
const postgres = { replicas: 1, probePeriodMs: 5000, isStatefulSet: true, isDatabase: true, isSpared: true };

/** It ignores SIGTERM, and crashes when PostgreSQL ends its session. It needs no packages, so nothing is downloaded. */
const apiServer = `const { connect } = require('net');
const keep = (open, onLoss) => {
  const link = { isUp: false };
  const dial = () => open(link).on('error', () => {}).on('close', () => (link.isUp && onLoss(link), setTimeout(dial, 200)));
  return dial(), link;
};
const startup = Buffer.from('\\0\\0\\0\\x17\\0\\x03\\0\\0user\\0postgres\\0\\0');
const database = keep((link) => {
  const socket = connect(5432, 'postgres', () => socket.write(startup));
  return socket.on('data', (data) => (link.isUp ||= data[0] === 82));
}, () => process.exit(1));
const cache = keep((link) => connect(6379, 'cache', () => (link.isUp = true)).resume(), (link) => (link.isUp = false));
require('http').createServer((request, response) => {
  response.statusCode = request.url === '/ready' && !(database.isUp && cache.isUp) ? 503 : 200;
  response.end();
}).listen(3000);
`;

const deploymentOf = (name: string, image: string, replicas: number, more = ''): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers: [{ name: ${name}, image: "${image}", ${more} }]
`;

const notesManifests = [
  deploymentOf(
    'api',
    'notes-api',
    api.replicas,
    `readinessProbe: { httpGet: { path: /ready, port: 3000 }, periodSeconds: ${api.probePeriodMs / 1000} }`,
  ),
  serviceOf('api', 80, 3000),
  deploymentOf('web', 'notes-web', 1),
  serviceOf('web', 80),
  deploymentOf('cache', 'redis:7', 1),
  serviceOf('cache', 6379),
  databaseOf('postgres', 'postgres:16', 5432, {
    setting: 'env: [{ name: POSTGRES_HOST_AUTH_METHOD, value: trust }]',
    folder: '/var/lib/postgresql/data',
    periodSeconds: postgres.probePeriodMs / 1000,
  }),
  ingressOf({ '/api': 'api', '/': 'web' }),
];

/** By their names in docs/performance.md. */
export const benchApps: Readonly<Record<string, BenchApp>> = {
  shop: {
    files: filesOfApp({
      replicas: shop.replicas,
      preStopSeconds: shop.preStopMs / 1000,
      env: { WARM_UP_MS: shop.warmUpMs, WORK_MS: 200 },
    }),
    workloads: [shop],
    verdict: 'passed',
    scenarioCount: 2,
  },
  notes: {
    files: {
      'api/Dockerfile': 'FROM node:24\nCOPY server.js .\nCMD ["node", "server.js"]\n',
      'api/server.js': apiServer,
      'web/Dockerfile': 'FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html/\n',
      'web/index.html': '<h1>Notes</h1>\n',
      'k8s/app.yaml': notesManifests.join('---\n'),
    },
    workloads: [api, { replicas: 1 }, { replicas: 1, isDatabase: true }, postgres],
    verdict: 'failed',
    scenarioCount: 8,
  },
};

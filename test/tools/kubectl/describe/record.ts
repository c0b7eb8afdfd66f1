import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { StatusError } from '../../../../src/kubernetes/api/index.ts';
import type { ApiRequest } from '../../../../src/kubernetes/client/index.ts';
import { findKubectls, kubectlEnvironment } from '../kubectl.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { readDescriptions, type Recorded, writeDescriptions } from './descriptions.ts';
import { objects, readRecorded, resourceOf, resources } from './recorded-objects.ts';

const run = promisify(execFile);

/** Circumstances that are tried with some objects besides the usual ones. */
const variations: readonly Partial<Recorded>[] = [
  { resource: 'nodes', name: 'node-1', denied: ['pods', 'leases'] },
  { resource: 'replicasets', name: 'shop/alone', denied: ['pods'] },
  { resource: 'deployments', name: 'shop/web', denied: ['replicasets', 'events'] },
  { resource: 'serviceaccounts', name: 'shop/robot', denied: ['secrets'] },
  { resource: 'ingresses', name: 'shop/front', denied: ['services'] },
  { resource: 'ingresses', name: 'shop/front', denied: ['endpointslices'] },
  { resource: 'pods', name: 'shop/full', showEvents: false },
  { resource: 'configmaps', name: 'shop/settings', showEvents: false },
  { resource: 'pods', name: 'shop/crashing', timeZone: 'Asia/Seoul' },
  { resource: 'networkpolicies', name: 'shop/deny-all', timeZone: 'Asia/Seoul' },
  { resource: 'networkpolicies', name: 'shop/deny-all', timeZone: 'America/New_York' },
];

/** These print their entries in random order: the output that is sorted is taken from so many runs. */
const random = ['shop/keys', 'shop/robot-token', 'shop/many', 'limited/two'];
const runs = 40;

/**
 * Asks the newest kubectl on this machine for every object, over a server that knows nothing else.
 * only: the resources that are asked for; what was recorded of others stays. Empty: all.
 */
export async function recordDescriptions(only: readonly string[]): Promise<void> {
  const before = new Map(only.length === 0 ? [] : readDescriptions().map((each) => [keyOf(each), each]));
  const kubectl = findKubectls()[0];
  if (kubectl === undefined) throw new Error('No kubectl on this machine');
  const folder = temporaryFolder();
  const denied: string[] = [];
  const server = await serve(denied);
  const kubeconfig = path.join(folder, 'config');
  await writeFile(kubeconfig, '');
  const env = kubectlEnvironment(kubectl, folder, kubeconfig);
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const describe = async (wanted: Omit<Recorded, 'output' | 'nowMs'>): Promise<Recorded> => {
    const { resource, name, showEvents, timeZone } = wanted;
    denied.splice(0, denied.length, ...wanted.denied);
    const [own = '', namespace] = name.split('/').reverse();
    const ref = resources.find((each) => each.resource === resource);
    const type = [resource, ref?.version, ref?.group].filter(Boolean).join('.');
    const scope = namespace === undefined ? [] : ['-n', namespace];
    const args = [
      '--server',
      url,
      'describe',
      ref?.group === '' ? resource : type,
      own,
      ...scope,
      `--show-events=${showEvents}`,
    ];
    for (;;) {
      const before = Date.now();
      const { stdout } = await run(kubectl.path, args, { env: { ...env, TZ: timeZone } });
      // All ages have to be of the same moment.
      if (Math.floor(before / 500) === Math.floor(Date.now() / 500))
        return { ...wanted, nowMs: before, output: stdout };
      await sleep(10);
    }
  };
  const usual = { denied: [], showEvents: true, timeZone: 'UTC' };
  const all = [
    ...objects.map((object) => {
      const { namespace, name } = object.metadata;
      return { ...usual, resource: resourceOf(object).resource, name: [namespace, name].filter(Boolean).join('/') };
    }),
    ...variations.map((variation) => ({ ...usual, resource: '', name: '', ...variation })),
  ].filter(({ resource, name }) => resource !== 'events' || name.includes('full.'));
  const recorded: Recorded[] = [];
  for (const wanted of all) {
    const known = only.includes(wanted.resource) ? undefined : before.get(keyOf(wanted));
    if (known !== undefined) {
      recorded.push(known);
      continue;
    }
    let best = await describe(wanted);
    for (let count = 1; count < runs && random.includes(wanted.name); count++) {
      const other = await describe(wanted);
      if (other.output < best.output) best = other;
    }
    recorded.push(best);
  }
  server.close();
  server.closeAllConnections();
  writeDescriptions(recorded);
}

const keyOf = ({ resource, name, denied, showEvents, timeZone }: Omit<Recorded, 'output' | 'nowMs'>): string =>
  [resource, name, denied, showEvents, timeZone].join(' ');

async function serve(denied: readonly string[]): Promise<Server> {
  const server = createServer((request, response) => {
    const answer = (code: number, body: unknown) => {
      response.writeHead(code, { 'content-type': 'application/json' });
      response.end(JSON.stringify(body));
    };
    const url = new URL(request.url ?? '/', 'http://localhost');
    const discovery = discoveryOf(url.pathname);
    if (discovery !== undefined) answer(200, discovery);
    else
      readRecorded(requestOf(url), denied).then(
        (body) => answer(200, inVersion(body, requestOf(url))),
        (error: unknown) => (error instanceof StatusError ? answer(error.code, error.status) : answer(500, {})),
      );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return server;
}

/** Some objects are asked for in an older version, which looks the same. */
function inVersion(body: unknown, { group, version, name }: ApiRequest): unknown {
  if (name === undefined) return body;
  return { ...(body as object), apiVersion: [group, version].filter(Boolean).join('/') };
}

function requestOf({ pathname, searchParams }: URL): ApiRequest {
  const parts = pathname.slice(1).split('/');
  const [group = '', version = ''] = parts[0] === 'api' ? ['', parts[1]] : [parts[1], parts[2]];
  const rest = parts.slice(parts[0] === 'api' ? 2 : 3);
  const inNamespace = rest[0] === 'namespaces' && rest.length > 2;
  const [resource = '', name] = inNamespace ? rest.slice(2) : rest;
  const query = Object.fromEntries(
    [...searchParams].map(([key, value]) => [key, key === 'limit' ? Number(value) : value]),
  );
  return {
    verb: name === undefined ? 'list' : 'get',
    ...{ group, version, resource, query },
    ...(inNamespace ? { namespace: rest[1] as string } : {}),
    ...(name === undefined ? {} : { name: decodeURIComponent(name) }),
  };
}

/** The lists of what there is, in their oldest form. */
function discoveryOf(pathname: string): unknown {
  const groups = [...new Set(resources.map(({ group }) => group))].filter(Boolean);
  const versionsOf = (group: string) => [
    ...new Set(resources.filter((each) => each.group === group).map(({ version }) => version)),
  ];
  if (pathname === '/api') return { kind: 'APIVersions', versions: ['v1'] };
  if (pathname === '/apis') {
    const list = groups.map((name) => {
      const versions = versionsOf(name)
        .map((version) => ({ groupVersion: `${name}/${version}`, version }))
        .sort((a, b) => (a.version < b.version ? 1 : -1));
      return { name, versions, preferredVersion: versions[0] };
    });
    return { kind: 'APIGroupList', apiVersion: 'v1', groups: list };
  }
  const [, group = '', version] = /^\/(?:api|apis\/([^/]+))\/([^/]+)$/.exec(pathname) ?? [];
  if (version === undefined) return undefined;
  return {
    kind: 'APIResourceList',
    apiVersion: 'v1',
    groupVersion: [group, version].filter(Boolean).join('/'),
    resources: resources
      .filter((each) => each.group === group && each.version === version)
      .map(({ resource, kind, namespaced }) => ({
        name: resource,
        singularName: '',
        kind,
        namespaced,
        verbs: ['get', 'list'],
      })),
  };
}

import { decodeObject } from '../../src/control-plane/apiserver/http/decode-body.ts';
import { createApiServer } from '../../src/control-plane/apiserver/index.ts';
import { openMemoryStore } from '../../src/control-plane/etcd/index.ts';
import { readYaml } from '../../src/formats/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { adminUser } from './apiserver/fixture.ts';
import { middleOf, type Row } from './row.ts';

/*
 * The API server's CPU for a large ConfigMap, from the bytes of the body to the answer of a dry run. The same object is
 * sent as YAML and as JSON, in turns.
 */
const rounds = 7;
const numbered = (count: number, line: (at: number) => string): string =>
  `metadata: {name: large}\ndata:\n${Array.from({ length: count }, (_, at) => `  ${line(at)}\n`).join('')}`;

const asJson = (yaml: Buffer): Buffer => Buffer.from(JSON.stringify(readYaml(yaml.toString())));

/** Each takes the size in MB. */
const bodies: Readonly<Record<string, (size: number) => string>> = {
  'many keys': (size) => numbered(size * 60_000, (at) => `key${at}: v${at % 1000}`),
  '20,000 aliases a MB': (size) =>
    numbered(size * 40_000, (at) => `a-longer-key${at}: ${at % 2 === 0 ? `&a${at % 10} v` : `*a${(at - 1) % 10}`}`),
};

/** Compares YAML with JSON at 1 MB, and the reader's time at 0.3 MB with that at the limit of 3 MiB. */
export async function measureYamlBodies(): Promise<Row[]> {
  const address = { ip: '192.168.1.1', port: 6443 };
  const server = createApiServer({ world: createRealWorld('/nonexistent'), store: openMemoryStore(), address });
  await server.start();
  const send = async (bytes: Buffer, type: string): Promise<unknown> => {
    const { body } = decodeObject(bytes, `application/${type}`, 'ConfigMap');
    const place = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' };
    return server.transportFor(adminUser).request({ ...place, verb: 'create', body, query: { dryRun: 'All' } });
  };
  const rows: Row[] = [];
  for (const [name, body] of Object.entries(bodies)) {
    const [yaml, small, large] = [1, 0.3, 3].map((size) => Buffer.from(body(size))) as [Buffer, Buffer, Buffer];
    const json = asJson(yaml);
    const readJson = (bytes: Buffer) => () => decodeObject(bytes, 'application/json', 'ConfigMap');
    const read = (bytes: Buffer) => () => decodeObject(bytes, 'application/yaml', 'ConfigMap');
    rows.push(
      await compare(
        `YAML body of 1 MB, ${name}; peer: JSON`,
        () => send(yaml, 'yaml'),
        () => send(json, 'json'),
      ),
      await compare(`reading 3 MB of YAML, ${name}; peer: a tenth of it`, read(large), read(small)),
      await compare(`its floor: the same as JSON`, readJson(asJson(large)), readJson(asJson(small))),
    );
  }
  server.stop();
  return rows;
}

async function compare(id: string, work: () => unknown, peerWork: () => unknown): Promise<Row> {
  const pairs: (readonly [number, number])[] = [];
  for (let round = 0; round < rounds; round++) pairs.push([await cpuMs(work), await cpuMs(peerWork)]);
  const times = middleOf(pairs.map(([ours, peer]) => ours / peer));
  const [ours, peer] = [middleOf(pairs.map(([first]) => first)), middleOf(pairs.map(([, second]) => second))];
  return { id, ours, peer, unit: 'ms', ratio: 1 / times };
}

async function cpuMs(work: () => unknown): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

// A program of the API server's benchmark: the memory for all discovery and OpenAPI documents in all formats.
// Prints one line of JSON: bytes on and off the heap.
import { createApiServer } from '../../../src/control-plane/apiserver/index.ts';
import { createApiDocuments } from '../../../src/control-plane/apiserver/http/documents/api-documents.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';

const server = createApiServer({
  world: createRealWorld('/nonexistent'),
  store: openMemoryStore(),
  address: { ip: '192.168.1.1', port: 6443 },
});
await server.start();
const before = usedBytes();
const documents = createApiDocuments(server.resources, 'v1.36.0', server.aggregator, () => undefined);
for (const path of documents.paths()) documents.discovery(path);
for (const root of ['/api', '/apis'] as const)
  for (const encoding of ['json', 'yaml', 'protobuf'] as const) documents.aggregated(root, encoding);
const { paths } = JSON.parse(documents.openApiV3Index().bytes.toString('utf8')) as {
  readonly paths: Readonly<Record<string, unknown>>;
};
for (const path of Object.keys(paths)) {
  await documents.openApiV3(path, 'json');
  await documents.openApiV3(path, 'protobuf');
}
await documents.openApiV2('json');
await documents.openApiV2('protobuf');
const heapBytes = usedBytes() - before;
server.stop();
process.stdout.write(`${JSON.stringify({ heapBytes })}\n`, () => process.exit(0));

function usedBytes(): number {
  (globalThis as { gc?: () => void }).gc?.();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

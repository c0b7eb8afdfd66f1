// Writes the digests of the catalog's images, in pods and in Docker, and moves those that have changed to the migration.
// Usage: node scripts/record-digests.ts
import { readFileSync, writeFileSync } from 'node:fs';
import { parseImageReference } from '../src/formats/index.ts';
import { catalog } from '../src/images/catalog/catalog.ts';
import { buildImage, type ImageSpec, imageDigest } from '../src/images/image.ts';
import { digestChecksum } from '../src/images/recorded-digests.ts';
import { createTags } from '../src/images/tags.ts';
import type { Blobs } from '../src/lab/docker-engine/files/blobs.ts';
import { changesOf } from '../src/lab/docker-engine/files/file-tree.ts';
import { ImageFormat, labLayerStep, type OciImage } from '../src/lab/docker-engine/images/oci-image.ts';
import { fromImageConfig } from '../src/lab/docker-engine/run-config.ts';

type Spec = Pick<ImageSpec, 'config' | 'layers'>;
/** By repository: entries TAG:CHECKSUM_IN_PODS:CHECKSUM_IN_DOCKER, with spaces between them. */
type Table = Record<string, string>;

const stored = new Map<string, Buffer>();
const blobs: Blobs = {
  put: () => Promise.reject(new Error('no image is loaded here')),
  get: async (digest) => stored.get(digest) ?? new Uint8Array(),
  sizeOf: (digest) => stored.get(digest)?.length,
  digests: () => [...stored.keys()],
  release: () => undefined,
  keepOnly: async () => undefined,
  async putAll(added) {
    for (const { descriptor, parts } of added) stored.set(descriptor.digest, Buffer.concat(parts));
  },
};
const format = new ImageFormat(blobs, () => undefined);
const bases = new Map<string, OciImage>();

/** What Hub.get gives, but each stack of layers is packed only once. */
async function dockerDigest(spec: Spec): Promise<string> {
  const { config } = buildImage({ config: spec.config, layers: [] });
  const step = { created: '2026-01-01T00:00:00Z', config: fromImageConfig(config) };
  let base: OciImage | undefined;
  for (const [index, layer] of spec.layers.entries()) {
    const key = imageDigest({ config: {}, layers: spec.layers.slice(0, index + 1) });
    if (!bases.has(key)) {
      const changes = changesOf(buildImage({ config: {}, layers: [layer] }).root);
      bases.set(key, await format.extend(base, { ...step, createdBy: labLayerStep, changes }));
    }
    base = bases.get(key);
  }
  return (await format.extend(base, { ...step, createdBy: `CMD ${JSON.stringify(config.command)}` })).manifest.digest;
}

const table: Table = {};

async function record(name: string, spec: Spec): Promise<void> {
  const { repository, tag } = parseImageReference(name);
  const [known = '', checksum] = [table[repository], digestChecksum(imageDigest(spec))];
  if (tag === undefined || known.includes(checksum)) return;
  table[repository] = `${known} ${tag}:${checksum}:${digestChecksum(await dockerDigest(spec))}`.trimStart();
}

for (const spec of catalog.images) for (const name of spec.names) await record(name, spec);
for (const { repository, published, image } of catalog.families) {
  const tags = createTags(published);
  for (const variant of new Set(['', 'slim', 'alpine', ...Object.keys(published.variants).join(' ').split(/\s+/)]))
    for (const version of tags.versions(variant).toReversed())
      await record(`${repository}:${version}${variant && `-${variant}`}`, image({ version, variant }));
}

const file = new URL('../src/images/catalog/digests.json', import.meta.url);
const formerFile = new URL('../src/lab/cluster/migrations/former-digests.json', import.meta.url);
const read = (url: URL): Table => JSON.parse(readFileSync(url, 'utf8'));
const entriesIn = (from: Table, repository: string): readonly string[] => from[repository]?.split(' ') ?? [];

const earlier = [read(formerFile), read(file)];
const former: Table = {};
for (const repository of new Set(earlier.flatMap((each) => Object.keys(each)))) {
  const current = new Set(entriesIn(table, repository));
  const changed = earlier.flatMap((each) => entriesIn(each, repository)).filter((entry) => !current.has(entry));
  if (changed.length > 0) former[repository] = changed.join(' ');
}
writeFileSync(formerFile, `${JSON.stringify(former, undefined, 2)}\n`);
writeFileSync(file, `${JSON.stringify(table, undefined, 2)}\n`);

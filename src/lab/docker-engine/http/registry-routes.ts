/** The registry for tools like skopeo and crane. OCI: distribution-spec. The name luksa/kubia means docker.io's. */
import { familiarName, parseImageReference, spellingsOf } from '../../../formats/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { treeBytesMax } from '../files/file-tree.ts';
import type { ApiCall, Routes } from './api-call.ts';

/** With one more unfinished upload, the oldest one is dropped. */
const uploadsMax = 16;

/** By their random ids. */
const uploads = new Map<string, { readonly parts: Uint8Array[]; length: number }>();

const referenceOf = (name: string, part: string) =>
  parseImageReference(`${name}${part.includes(':') ? '@' : ':'}${part}`);

const getManifest: Routes[string] = async ({ hub, format }, call, name, part) => {
  const { digest, mediaType } = (await hub.get(referenceOf(name, part))).manifest;
  call.send(200, await format.blobs.get(digest), { 'Content-Type': mediaType, 'Docker-Content-Digest': digest });
};
const getBlob: Routes[string] = async ({ format }, call, _, digest) =>
  call.send(200, await format.blobs.get(digest), {
    'Content-Type': 'application/octet-stream',
    'Docker-Content-Digest': digest,
  });

export const registryRoutes: Routes = {
  'GET /v2/': (_, call) => call.send(200, {}, { 'Docker-Distribution-Api-Version': 'registry/2.0' }),
  'GET /v2/_catalog': ({ hub }) => ({ repositories: [...hub.repositories().keys()].map(familiarName).sort() }),
  'GET /v2/*/tags/list': ({ hub }, _, name) => ({
    name,
    tags:
      hub.tagsOf(parseImageReference(name).repository)?.toSorted() ??
      refuse(404, 'repository name not known to registry'),
  }),
  'GET /v2/*/manifests/*': getManifest,
  'HEAD /v2/*/manifests/*': getManifest,
  async 'PUT /v2/*/manifests/*'({ hub, format }, call, name, part) {
    const reference = referenceOf(name, part);
    hub.checkPush(reference);
    const { digest } = await format.blobs.put([await call.bytes()]);
    checkDigest(digest, reference.digest ?? digest);
    await hub.put(reference, await format.read(digest));
    call.send(201, undefined, { Location: `/v2/${name}/manifests/${digest}`, 'Docker-Content-Digest': digest });
  },
  async 'DELETE /v2/*/manifests/*'({ hub }, call, name, part) {
    const reference = referenceOf(name, part);
    const image = hub.findPushed(reference) ?? refuse(404, 'manifest unknown');
    const isMeant = (other: string) =>
      reference.digest === undefined
        ? spellingsOf(reference.name).includes(other)
        : spellingsOf(reference.repository).includes(parseImageReference(other).repository);
    for (const [other, { manifest }] of [...hub.pushed])
      if (manifest.digest === image.manifest.digest && isMeant(other)) await hub.remove(other);
    call.send(202);
  },
  'GET /v2/*/blobs/*': getBlob,
  'HEAD /v2/*/blobs/*': getBlob,
  'POST /v2/*/blobs/uploads/'(engine, call, name) {
    const id = engine.around.world.random.uuid();
    if (uploads.size >= uploadsMax) uploads.delete([...uploads.keys()][0] ?? '');
    uploads.set(id, { parts: [], length: 0 });
    return upload(engine, call, name, id);
  },
  'PATCH /v2/*/blobs/uploads/*': upload,
  'PUT /v2/*/blobs/uploads/*': upload,
  'DELETE /v2/*/blobs/uploads/*': (_engine, _call, _name, id) => void uploads.delete(id),
};

/** Takes the next part of a blob. The last one comes with the digest. */
async function upload({ hub, format }: Engine, call: ApiCall, name: string, id: string): Promise<void> {
  hub.checkPush(parseImageReference(name));
  const blob = uploads.get(id) ?? refuse(404, 'blob upload unknown to registry');
  for await (const chunk of call.chunks) {
    blob.parts.push(chunk);
    blob.length += chunk.length;
    if (!uploads.has(id)) refuse(404, 'blob upload unknown to registry');
    if ([...uploads.values()].reduce((sum, { length }) => sum + length, 0) <= treeBytesMax) continue;
    uploads.clear();
    refuse(413, `the registry takes at most ${treeBytesMax / 2 ** 20} MiB at once`);
  }
  if (!call.query.has('digest'))
    return call.send(202, undefined, {
      Location: `/v2/${name}/blobs/uploads/${id}`,
      Range: `0-${Math.max(0, blob.length - 1)}`,
    });
  uploads.delete(id);
  const { digest } = await format.blobs.put(blob.parts);
  checkDigest(digest, call.text('digest'));
  call.send(201, undefined, { Location: `/v2/${name}/blobs/${digest}`, 'Docker-Content-Digest': digest });
}

function checkDigest(actual: string, promised: string): void {
  if (actual !== promised) refuse(400, 'provided digest did not match uploaded content');
}

/** The body of an error as a registry writes it. */
export function registryError(path: string, status: number, message: string): object {
  const subject = path.includes('/blobs/') ? 'BLOB' : path.includes('/manifests/') ? 'MANIFEST' : 'NAME';
  const invalid = `${subject === 'BLOB' ? 'DIGEST' : subject}_INVALID`;
  return { errors: [{ code: status === 403 ? 'DENIED' : status === 404 ? `${subject}_UNKNOWN` : invalid, message }] };
}

/** Images as files: `docker save` and `docker load`. */
import { decodeText, encodeText, serverText } from '../../../base/index.ts';
import { familiarName, parseImageReference } from '../../../formats/index.ts';
import { createFileNode, resolvePath } from '../../../linux/kernel/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { copyOf, emptyTree, slicesOf, type TreeEntry, treeBytesMax } from '../files/file-tree.ts';
import { readTar, writeTar } from '../files/tar-archive.ts';
import { listOf, parseAs, struct, text, texts } from '../json-shapes.ts';
import type { ApiCall, Routes } from './api-call.ts';
import { loadIfRequested } from './node-image-routes.ts';

const indexBytesMax = 64 * 1024;
/** manifest.json: the files and the names of each image. */
const archiveIndex = listOf(struct({ Config: text, RepoTags: texts, Layers: texts }));

export const imageArchiveRoutes: Routes = {
  'GET /images/get': (engine, call) => save(engine, call, call.query.getAll('names')),
  'GET /images/*/get': (engine, call, name) => save(engine, call, [name]),
  async 'POST /images/load'(engine, call) {
    const { images, format, around } = engine;
    const files = copyOf(emptyTree);
    await readTar(call.chunks, files, around.pause);
    if (!files.find('/manifest.json')) refuse(400, 'invalid archive: does not contain a manifest.json');
    const index = files.readFile('/manifest.json');
    if (index.length > indexBytesMax) refuse(413, `manifest.json is larger than ${indexBytesMax / 1024} KiB`);
    const put = (path: string) => format.blobs.put(slicesOf(files.readFile(resolvePath('/', path))));
    for (const { Config, RepoTags, Layers } of parseAs(archiveIndex, decodeText(index), 'manifest.json')) {
      const layers = [];
      for (const path of Layers) layers.push(await put(path));
      const image = await format.assemble(await put(Config), layers);
      // Otherwise an archive could put other files behind the id of a known image.
      if (layers.map(({ digest }) => digest).join() !== image.rootfs.diff_ids.join())
        refuse(400, serverText('the layers do not fit the image. The lab loads only layers that are not compressed'));
      const references = RepoTags.map(parseImageReference);
      await images.add(image, references);
      await loadIfRequested(engine, call, references);
      if (RepoTags.length === 0) await call.progress({ stream: `Loaded image ID: ${image.id}\n` });
      for (const name of RepoTags) await call.progress({ stream: `Loaded image: ${name}\n` });
    }
  },
};

async function save({ images, format, around }: Engine, call: ApiCall, names: readonly string[]): Promise<void> {
  const digests = new Map<string, string>();
  const pathOf = (digest: string) => {
    const path = `blobs/${digest.replace(':', '/')}`;
    digests.set(path, digest);
    return path;
  };
  const index = names.map((name) => {
    const image = images.get(name);
    const tags = image.names.filter((one) => one === parseImageReference(name).name).map(familiarName);
    return { Config: pathOf(image.id), RepoTags: tags, Layers: image.layers.map(({ digest }) => pathOf(digest)) };
  });
  if ([...digests.values()].reduce((sum, digest) => sum + (format.blobs.sizeOf(digest) ?? 0), 0) > treeBytesMax)
    refuse(413, serverText('the lab saves at most {0} MiB at once', treeBytesMax / 2 ** 20));
  const entries: TreeEntry[] = [
    { path: 'manifest.json', node: createFileNode(undefined, encodeText(JSON.stringify(index))) },
  ];
  for (const [path, digest] of digests)
    entries.push({ path, node: createFileNode(undefined, await format.blobs.get(digest)) });
  for await (const chunk of writeTar(entries, around.pause)) await call.stream('application/x-tar').write(chunk);
}

/** The files of a container: `docker cp`, `diff` and `export`. */
import { baseName, type FileSystem, resolvePath } from '../../../linux/kernel/index.ts';
import { diffContainer } from '../containers/container-diff.ts';
import { refuse } from '../docker-error.ts';
import { changesOf, emptyTree } from '../files/file-tree.ts';
import { readWholeTar, writeTar } from '../files/tar-archive.ts';
import { timeText } from '../identifiers.ts';
import type { ApiCall, Routes } from './api-call.ts';

const changeKinds = { changed: 0, added: 1, deleted: 2 };
/** The bits of Go's FileMode. */
const kindBits = { file: 0, device: 0, folder: 2 ** 31, link: 2 ** 27 };

export const containerFileRoutes: Routes = {
  async 'GET /containers/*/changes'(engine, _call, name) {
    const container = engine.containers.get(name);
    const changes: object[] = [];
    for await (const { path, change } of diffContainer(engine, container))
      changes.push({ Path: path, Kind: changeKinds[change] });
    return changes;
  },
  async 'GET /containers/*/export'({ containers, around }, call, name) {
    const root = await containers.get(name).withFiles(async (files) => files.rootVolume.root);
    for await (const chunk of writeTar(changesOf(root), around.pause))
      await call.stream('application/x-tar').write(chunk);
  },
  async 'HEAD /containers/*/archive'({ containers }, call, name) {
    await containers.get(name).withFiles(async (files) => describePath(files, call, name));
    call.send(200);
  },
  async 'GET /containers/*/archive'({ containers, around }, call, name) {
    const { node, path } = await containers.get(name).withFiles(async (files) => describePath(files, call, name));
    const entries = function* () {
      yield { path, node };
      if (node.kind === 'folder') yield* changesOf(node, emptyTree, `${path}/`);
    };
    for await (const chunk of writeTar(entries(), around.pause)) await call.stream('application/x-tar').write(chunk);
  },
  async 'PUT /containers/*/archive'({ containers, around }, call, name) {
    const container = containers.get(name);
    await container.changed('extract-to-dir');
    await container.withFiles((files) => {
      describePath(files, call, name);
      const { node, path: folder } = files.get(resolvePath('/', call.text('path')));
      if (node.kind !== 'folder') refuse(400, 'extraction point is not a directory');
      return readWholeTar(call.chunks, files, around.pause, { folder, keepsKinds: call.flag('noOverwriteDirNonDir') });
    });
    call.send(200);
  },
};

/** Finds the path of `docker cp`, and describes it in a header. Returns its name in an archive. */
function describePath(files: FileSystem, call: ApiCall, container: string) {
  const asked = call.text('path');
  const place = resolvePath('/', asked);
  const node = files.find(place, /\/\.?$/.test(asked))?.node;
  if (node === undefined || node.kind === 'device')
    return refuse(404, `Could not find the file ${asked} in container ${container}`);
  const path = asked.endsWith('/.') || place === '/' ? '.' : baseName(place);
  const stat = {
    name: path,
    size: node.kind === 'file' ? node.lengthBytes : 0,
    mode: kindBits[node.kind] + (node.kind === 'link' ? 0o777 : node.mode & 0o777),
    mtime: timeText(node.modifiedAtMs),
    linkTarget: node.kind === 'link' ? (files.find(place)?.path ?? node.target) : '',
  };
  call.response.setHeader('X-Docker-Container-Path-Stat', Buffer.from(JSON.stringify(stat)).toString('base64'));
  return { node, path };
}

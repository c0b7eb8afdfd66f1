/** The requests that make new images: `docker build` and `docker commit`. */
import { serverText } from '../../../base/index.ts';
import { parseImageReference } from '../../../formats/index.ts';
import { Builder, type BuildRequest } from '../build/builder.ts';
import { buildAndRecord, setFailedBuild } from '../build/last-failure.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { copyOf, emptyTree } from '../files/file-tree.ts';
import { readTar } from '../files/tar-archive.ts';
import { timeText } from '../identifiers.ts';
import { mapOf, orNull, parseAs, text } from '../json-shapes.ts';
import { runConfig } from '../run-config.ts';
import type { ApiCall, Routes } from './api-call.ts';
import { parameterWarnings } from './dropped-options.ts';
import { tagged, withTag } from './image-routes.ts';
import { loadIfRequested } from './node-image-routes.ts';

export const buildRoutes: Routes = {
  async 'POST /build'(engine, call) {
    if (call.text('version') === '2')
      refuse(400, serverText('the lab has only the classic builder. Set DOCKER_BUILDKIT=0'));
    if (call.text('remote') !== '') refuse(400, serverText('the lab is offline. Build from a folder'));
    const request = await readBuildRequest(engine, call);
    if (!call.flag('q'))
      for (const warning of parameterWarnings(call)) await call.progress({ stream: `[Warning] ${warning}\n` });
    const { id } = await buildAndRecord(engine, new Builder(engine, request), contextFolderOf(call));
    await loadIfRequested(engine, call, request.tags);
    if (call.flag('q')) await call.progress({ stream: `${id}\n` });
  },
  // The classic builder's cache is its images, which have their own prune.
  'POST /build/prune'(engine) {
    setFailedBuild(engine, undefined);
    return { CachesDeleted: null, SpaceReclaimed: 0 };
  },
  async 'POST /commit'(engine, call) {
    const { containers, images, format, around } = engine;
    const container = containers.get(call.text('container'));
    const { imageId, config } = container.record;
    if (call.text('changes') !== '') refuse(501, serverText('the lab does not have commit --change. Use a Dockerfile'));
    const names = call.text('repo') === '' ? [] : [tagged(withTag(call.text('repo'), call))];
    const step = {
      created: timeText(around.world.clock.nowMs()),
      createdBy: 'docker commit',
      author: call.text('author') || undefined,
      comment: call.text('comment') || undefined,
      config: runConfig(config, ''),
    };
    const image = await format.extend(images.get(imageId), { ...step, changes: await container.changes() });
    await images.add({ ...image, parent: imageId }, names);
    await loadIfRequested(engine, call, names);
    call.send(201, { Id: image.id });
  },
};

/** Reads the context and the parameters of a build. */
export async function readBuildRequest(engine: Engine, call: ApiCall): Promise<BuildRequest> {
  const context = copyOf(emptyTree);
  await readTar(call.chunks, context, engine.around.pause);
  const secrets = Object.entries(parseAs(mapOf(text), `${call.request.headers['x-drydock-secrets'] ?? ''}`, 'secrets'));
  const tags = call.texts('t').filter(Boolean).map(parseImageReference).map(tagged);
  return {
    context,
    dockerfile: call.text('dockerfile') || 'Dockerfile',
    tags,
    args: new Map(Object.entries(parseAs(mapOf(orNull(text)), call.text('buildargs'), 'buildargs'))),
    labels: parseAs(mapOf(text), call.text('labels'), 'labels'),
    secrets: new Map(secrets.map(([id, content]) => [id, Buffer.from(content, 'base64')])),
    target: call.text('target'),
    usesCache: !call.flag('nocache'),
    alwaysPulls: call.flag('pull'),
    progress: call.flag('q') ? () => Promise.resolve() : call.progress,
    closed: call.closed,
  };
}

/** The folder of a build's context, if the client names it. */
export const contextFolderOf = ({ request }: ApiCall): string | undefined =>
  new URLSearchParams(`${request.headers['x-drydock-context'] ?? ''}`).get('folder') || undefined;

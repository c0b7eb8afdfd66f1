import { literally, serverText } from '../../../base/index.ts';
import { familiarName, type ImageReference, parseImageReference, spellingsOf } from '../../../formats/index.ts';
import { findPlaceholder } from '../../../images/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { type LocalImage, type Removal, tagsOf } from '../images/local-images.ts';
import { sizeOf } from '../images/oci-image.ts';
import { pullImage, pushImage } from '../images/pull-and-push.ts';
import { parseAs, struct, text } from '../json-shapes.ts';
import type { ApiCall, Routes } from './api-call.ts';
import { parameterWarnings } from './dropped-options.ts';
import { filtersOf, fitsName, isYes, listFilter, untilMsOf } from './list-filter.ts';
import { loadIfRequested } from './node-image-routes.ts';

const login = struct({ username: text, serveraddress: text });
const secondsOf = (time: string) => Math.floor(Date.parse(time) / 1000) || 0;

export const imageRoutes: Routes = {
  'GET /images/json': listImages,
  'GET /images/search': ({ hub }, call) =>
    [...hub.repositories()]
      .map(([repository, tags]) => ({
        name: familiarName(spellingsOf(repository).find((name) => name.includes(call.text('term'))) ?? repository),
        description: `Tags: ${tags.join(', ')}`,
        star_count: 0,
        is_official: repository.startsWith('docker.io/library/'),
      }))
      .filter(({ name }) => name.includes(call.text('term').toLowerCase()))
      .filter(
        listFilter(call, () => ({}), {
          'is-official': ({ is_official }, value) => is_official === isYes(value),
          stars: ({ star_count }, value) => star_count >= Number(value),
        }),
      )
      .slice(0, call.number('limit') || 25),
  'GET /images/*/json'(engine, _, name) {
    const image = engine.images.get(name);
    const { parent = '', created, config, rootfs } = image;
    const RootFS = { Type: 'layers', Layers: rootfs.diff_ids };
    return {
      ...identityOf(engine, image),
      Parent: parent,
      Comment: image.history.at(-1)?.comment ?? '',
      Created: created,
      Author: image.author ?? '',
      Architecture: 'amd64',
      Os: 'linux',
      Config: config,
      RootFS,
    };
  },
  'GET /images/*/history'({ images }, _, name) {
    let step: LocalImage | undefined = images.get(name);
    const layers = [...step.layers];
    return step.history.toReversed().map(({ created, created_by, comment = '', empty_layer }) => {
      const known = { Id: step?.id ?? '<missing>', Tags: step === undefined ? null : tagsOf(step) };
      step = images.byId.get(step?.parent ?? '');
      return {
        ...known,
        Created: secondsOf(created),
        CreatedBy: created_by,
        Size: empty_layer ? 0 : (layers.pop()?.size ?? 0),
        Comment: comment,
      };
    });
  },
  'GET /distribution/*/json': async ({ hub }, _, name) => ({
    Descriptor: (await hub.get(parseImageReference(name))).manifest,
    Platforms: [{ architecture: 'amd64', os: 'linux' }],
  }),
  // Docker does not have this. The built-in helm asks it before it installs a chart.
  'GET /drydock/registry/*': async ({ hub }, _, name) => ({ exists: await hub.has(name) }),
  // Nor this. The built-in Compose asks it before a build. A damaged image is reported when its container starts.
  'GET /drydock/placeholder/*': async ({ hub, images }, _, name) => ({
    program: await hub.toNodeImage(images.get(name)).then(findPlaceholder, () => undefined),
  }),
  async 'POST /images/create'(engine, call) {
    if (call.text('fromSrc') !== '')
      refuse(501, serverText('the lab does not have docker import. Use a Dockerfile with ADD'));
    const reference = withTag(call.text('fromImage'), call);
    await pullImage(engine, reference, call.progress);
    await loadIfRequested(engine, call, [reference]);
    for (const warning of parameterWarnings(call)) await call.progress({ status: `WARNING: ${warning}` });
  },
  async 'POST /images/*/push'(engine, call, name) {
    const header = Buffer.from(String(call.request.headers['x-registry-auth'] ?? ''), 'base64').toString();
    const user = parseAs(login, header, 'X-Registry-Auth').username;
    const asked = tagged(withTag(name, call));
    // A request without any tag means all tags of the repository.
    const names =
      call.text('tag') !== '' || /:[^/]*$/.test(name) ? [] : engine.images.list(false).flatMap(tagsOf).sort();
    const all = names.map(parseImageReference).filter(({ repository }) => repository === asked.repository);
    await call.progress({ status: `The push refers to repository [${asked.repository}]` });
    for (const reference of all.length === 0 ? [asked] : all) await pushImage(engine, reference, user, call.progress);
  },
  async 'POST /images/*/tag'(engine, call, name) {
    const image = engine.images.get(name);
    const references = [tagged(withTag(call.text('repo'), call))];
    await engine.images.add(image, references);
    await loadIfRequested(engine, call, references);
    call.send(201);
  },
  'DELETE /images/*': ({ images, collectGarbage }, call, name) =>
    images.remove(name, call.flag('force'), call.flag('noprune')).finally(collectGarbage),
  async 'POST /images/prune'({ images, collectGarbage, around }, call) {
    const withNamed = filtersOf(call)['dangling']?.some(isYes) === false;
    const fits = listFilter<LocalImage>(call, ({ config }) => config.Labels, {
      dangling: () => true,
      until: ({ created }, value) => Date.parse(created) < untilMsOf(value, around.world.clock.nowMs()),
    });
    const before = images.layerBytes;
    const removals: Removal[] = [];
    for (const { id, names } of images.list(false).filter(fits))
      if ((withNamed || names.length === 0) && images.byId.has(id) && !images.isUsed(id))
        removals.push(...(await images.remove(id, true)));
    await collectGarbage();
    return { ImagesDeleted: removals, SpaceReclaimed: before - images.layerBytes };
  },
  async 'POST /auth'(_, call) {
    const { username, serveraddress } = await call.body(login);
    if (/^[\w-]+$/.test(serveraddress) && serveraddress !== 'localhost')
      refuse(
        400,
        serverText(
          'Get "https://{0}/v2/": dial tcp: lookup {0}: no such host. If this is your name, type: docker login -u {0}',
          serveraddress,
        ),
      );
    if (!/^[\w.-]{1,64}$/.test(username))
      refuse(401, serverText('unauthorized: use a name of letters and digits. The lab takes any password'));
    return { Status: 'Login Succeeded', IdentityToken: '' };
  },
};

/** The images that the call's query asks for. */
export function listImages(engine: Engine, call: ApiCall): readonly object[] {
  const patterns = filtersOf(call)['reference'];
  const namesOf = (image: LocalImage) =>
    tagsOf(image).filter((name) => patterns?.some((one) => fitsReference(one, name)) ?? true);
  const fits = listFilter<LocalImage>(call, ({ config }) => config.Labels, {
    dangling: ({ names }, value) => (names.length === 0) === isYes(value),
    before: ({ created }, value) => Date.parse(created) < Date.parse(engine.images.get(value).created),
    since: ({ created }, value) => Date.parse(created) > Date.parse(engine.images.get(value).created),
    reference: (image) => namesOf(image).length > 0,
  });
  const users = new Map<string, number>();
  for (const { digest } of engine.images.list(false).flatMap(({ layers }) => layers))
    users.set(digest, (users.get(digest) ?? 0) + 1);
  return engine.images
    .list(call.flag('all'))
    .filter(fits)
    .map((image) => ({
      ...identityOf(engine, image),
      RepoTags: namesOf(image),
      ParentId: image.parent ?? '',
      Created: secondsOf(image.created),
      Labels: image.config.Labels,
      SharedSize: image.layers.reduce((sum, { digest, size }) => sum + ((users.get(digest) ?? 0) > 1 ? size : 0), 0),
      Containers: engine.containers.all.filter(({ record }) => record.imageId === image.id).length,
    }));
}

function identityOf({ hub }: Engine, image: LocalImage) {
  const { id, names, manifest, isOfLab } = image;
  const inRegistry = names.filter(
    (name) => isOfLab || spellingsOf(name).some((each) => hub.pushed.get(each)?.id === id),
  );
  const digests = inRegistry.map((name) => `${familiarName(parseImageReference(name).repository)}@${manifest.digest}`);
  return {
    Id: id,
    RepoTags: tagsOf(image),
    RepoDigests: [...new Set(digests)],
    Size: sizeOf(image),
    VirtualSize: sizeOf(image),
  };
}

/** A name with the tag or digest of the query. */
export function withTag(name: string, call: ApiCall): ImageReference {
  const [reference, tag] = [parseImageReference(name), call.text('tag')];
  return tag === '' ? reference : parseImageReference(`${reference.repository}${tag.includes(':') ? '@' : ':'}${tag}`);
}

/** Throws DockerError for a reference with a digest. */
export const tagged = (reference: ImageReference) =>
  reference.digest === undefined ? reference : refuse(400, 'refusing to create a tag with a digest reference');

const fitsReference = (pattern: string, name: string) =>
  fitsName(`^${pattern.split('*').map(literally).join('[^/]*')}(:[^/]*)?$`, name);

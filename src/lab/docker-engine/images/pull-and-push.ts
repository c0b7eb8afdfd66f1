/** Pulls and pushes, with the lines that Docker prints for them. */
import { dockerDifferences, serverText } from '../../../base/index.ts';
import { familiarName, type ImageReference, isInOwnRegistry, shortId } from '../../../formats/index.ts';
import { fetchNodeVersion } from '../../../images/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import type { LocalImage } from './local-images.ts';
import { blobsOf, type OciImage } from './oci-image.ts';

/** Sends one line of JSON to the client. Rejects if the client is gone. */
export type Progress = (line: object) => Promise<void>;

/** How long a layer travels, in the cluster's time. Nothing is copied, but learners should see that an image has layers. */
const layerMs = 40;
/** A download is reported after every so many bytes. */
const progressBytes = 1_000_000;

/** Gets an image from the registry. */
export async function pullImage(
  { hub, images, around }: Engine,
  reference: ImageReference,
  progress: Progress,
): Promise<LocalImage> {
  if (hub.isChart(reference))
    refuse(
      400,
      serverText(
        'unsupported media type application/vnd.cncf.helm.config.v1+json. This is a chart, not an image. Use: helm pull oci://{0}',
        reference.repository,
      ),
    );
  const image = await hub.get(reference);
  const isNew = images.find(reference.name)?.id !== image.id;
  const present = new Set([...images.byId.values()].flatMap(blobsOf));
  await progress({ status: `Pulling from ${pathOf(reference)}`, id: reference.tag ?? reference.digest });
  const layers = images.byId.has(image.id) ? [] : digestsOf(image);
  for (const layer of layers)
    await progress(layerLine(layer, present.has(layer) ? 'Already exists' : 'Pulling fs layer'));
  for (const layer of layers.filter((digest) => !present.has(digest))) {
    await around.sleep(layerMs);
    await progress(layerLine(layer, 'Pull complete'));
  }
  await pullNode(around, reference, image, progress);
  const isOfLab = hub.findPushed(reference) === undefined;
  const local = await images.add({ ...image, isOfLab, pulledAs: reference.name }, [reference]);
  await progress({ status: `Digest: ${image.manifest.digest}` });
  const outcome = isNew ? 'Downloaded newer image' : 'Image is up to date';
  await progress({ status: `Status: ${outcome} for ${familiarName(reference.name)}` });
  return local;
}

/** Fetches the Node.js that an image such as node:18 names. This download is real. */
async function pullNode({ runtime }: Engine['around'], reference: ImageReference, image: OciImage, progress: Progress) {
  const version = image.config.Env?.find((entry) => entry.startsWith('NODE_VERSION='))?.split('=')[1];
  const id = `node-${version}`;
  let shownBytes = 0;
  const note = await fetchNodeVersion(runtime.processFiles?.packages, reference, version, (current, total) => {
    if (current - shownBytes < progressBytes) return;
    shownBytes = current;
    const text = [current, ...(total > 0 ? [total] : [])].map((bytes) => `${(bytes / 1e6).toFixed(1)}MB`).join('/');
    progress({ status: 'Downloading', progressDetail: { current, total }, progress: text, id }).catch(() => undefined);
  });
  if (shownBytes > 0) await progress({ status: 'Download ended', progressDetail: {}, id });
  if (note !== undefined) await progress({ status: `drydock: ${note}` });
}

const amazonRegistry = /^[^/]*\.(?:amazonaws\.com|ecr\.aws)\//;

/** Puts an image into the registry. A public one needs a login, and Docker Hub that of the user whose name it has. */
export async function pushImage(
  { hub, images, around }: Engine,
  reference: ImageReference,
  user: string,
  progress: Progress,
): Promise<void> {
  const { repository, tag } = reference;
  const local =
    images.find(reference.name) ??
    refuse(404, `An image does not exist locally with the tag: ${familiarName(repository)}`);
  const layers = digestsOf(local).reverse();
  for (const layer of layers) await progress(layerLine(layer, 'Preparing'));
  if (repository.startsWith('docker.io/') && !pathOf(reference).startsWith(`${user.toLowerCase()}/`))
    refuse(403, dockerDifferences.pushToOthersName().text);
  if (user === '' && !isInOwnRegistry(repository))
    refuse(401, dockerDifferences.anonymousPush(amazonRegistry.test(repository)).text);
  hub.checkPush(reference);
  const present = new Set([...hub.pushed.values()].flatMap(blobsOf));
  for (const layer of layers) {
    if (!present.has(layer)) await around.sleep(layerMs);
    await progress(layerLine(layer, present.has(layer) ? 'Layer already exists' : 'Pushed'));
  }
  const { id, manifest, created, author, config, rootfs, history } = local;
  await hub.put(reference, { id, manifest, created, author, config, rootfs, history, layers: local.layers });
  await progress({ status: `${tag}: digest: ${manifest.digest} size: ${manifest.size}` });
  await progress({ progressDetail: {}, aux: { Tag: tag, Digest: manifest.digest, Size: manifest.size } });
}

const pathOf = ({ repository }: ImageReference) => repository.slice(repository.indexOf('/') + 1);
const digestsOf = ({ layers }: OciImage) => [...new Set(layers.map(({ digest }) => digest))];
const layerLine = (digest: string, status: string) => ({ status, progressDetail: {}, id: shortId(digest) });

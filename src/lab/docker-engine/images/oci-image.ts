import { decodeText, encodeText, serverText } from '../../../base/index.ts';
import type { FolderNode } from '../../../linux/kernel/index.ts';
import { refuse } from '../docker-error.ts';
import { type Blobs, type Descriptor, type NewBlob, toNewBlob } from '../files/blobs.ts';
import { copyOf, emptyTree, slicesOf, type TreeEntry } from '../files/file-tree.ts';
import { readTar, writeTar } from '../files/tar-archive.ts';
import { type RunConfig, runConfig } from '../run-config.ts';
import { count, flag, listOf, parseAs, struct, text, texts } from '../json-shapes.ts';
import type { Pause } from '../engine-options.ts';
import { listBuiltFiles } from './built-files.ts';

const layersMax = 127;
/** The size of a manifest or a config. */
const documentBytesMax = 256 * 1024;
const oci = 'application/vnd.oci.image';

const descriptor = struct({ mediaType: text, digest: text, size: count });
const createdKey = 'org.opencontainers.image.created';
const annotationsShape = struct({ [createdKey]: text });
const manifestShape = struct({
  mediaType: text,
  config: descriptor,
  layers: listOf(descriptor),
  annotations: annotationsShape,
});
/** JSON leaves it out if it is empty, so it does not change the id of an image. */
const optionalText = (value: unknown, field: string) => text(value, field) || undefined;
const historyLine = struct({ created: text, created_by: text, comment: optionalText, empty_layer: flag });
const configShape = struct({
  created: text,
  author: optionalText,
  config: runConfig,
  rootfs: struct({ diff_ids: texts }),
  history: listOf(historyLine),
});

/** An image as its manifest and config describe it. OCI: image-spec. */
export interface OciImage extends ReturnType<typeof configShape> {
  /** The digest of its config. */
  readonly id: string;
  readonly manifest: ReturnType<typeof descriptor>;
  readonly layers: readonly ReturnType<typeof descriptor>[];
}

/** What one step adds to an image. */
export interface ImageStep {
  readonly created: string;
  readonly createdBy: string;
  readonly author?: string | undefined;
  readonly comment?: string | undefined;
  readonly config: RunConfig;
  /** The new layer, if the step has one: its entries, or its tar archive. */
  readonly changes?: Iterable<TreeEntry> | Uint8Array | undefined;
}

/** The step in an image's history that has made a layer of the lab's catalog. */
export const labLayerStep: string = '# files of the lab';

export const sizeOf = ({ layers }: OciImage): number => layers.reduce((sum, { size }) => sum + size, 0);
export const blobsOf = ({ id, manifest, layers }: OciImage) => [id, ...[manifest, ...layers].map((one) => one.digest)];

/** Reads and writes images as blobs. */
export class ImageFormat {
  readonly blobs: Blobs;
  private readonly pause: Pause;
  /** Trees that are in use, by the digests of their layers. */
  private readonly trees = new Map<string, WeakRef<FolderNode>>();
  /** A tree keeps the one below it in use, with which it shares its files. So a rebuild unpacks only its new layers. */
  private readonly lowerTrees = new WeakMap<FolderNode, FolderNode>();
  /** The number of the layer, from 1, that has written a node of a tree. The key is the node's owner. */
  private readonly layerNumbers = new WeakMap<object, number>();

  constructor(blobs: Blobs, pause: Pause) {
    this.blobs = blobs;
    this.pause = pause;
  }

  /** Reads the image of a manifest. Throws DockerError if a part is missing. */
  async read(digest: string): Promise<OciImage> {
    const { mediaType, config, layers, annotations } = parseAs(manifestShape, await this.document(digest), 'manifest');
    if (config.digest === '') refuse(400, serverText('the lab takes images for one platform, not lists of them'));
    if (layers.length > layersMax) refuse(400, 'max depth exceeded');
    for (const layer of layers)
      if (this.blobs.sizeOf(layer.digest) !== layer.size) refuse(400, `blob unknown to registry: ${layer.digest}`);
    const described = parseAs(configShape, await this.document(config.digest), 'config');
    return {
      ...described,
      created: described.created || annotations[createdKey], // the config of a Helm chart has no time
      id: config.digest,
      manifest: { mediaType: mediaType || `${oci}.manifest.v1+json`, digest, size: this.blobs.sizeOf(digest) ?? 0 },
      layers,
    };
  }

  /** Makes a new image from another one, or from nothing. */
  async extend(
    base: OciImage | undefined,
    { created, createdBy, author, comment, config, changes }: ImageStep,
  ): Promise<OciImage> {
    const archive = changes instanceof Uint8Array ? slicesOf(changes) : changes && writeTar(changes, this.pause);
    const newLayers = archive === undefined ? [] : [await toNewBlob(archive, this.pause)];
    const added = newLayers.map((layer) => layer.descriptor);
    const configBlob = await this.toJsonBlob({
      architecture: 'amd64',
      os: 'linux',
      created,
      author,
      config,
      rootfs: { type: 'layers', diff_ids: [...(base?.rootfs.diff_ids ?? []), ...added.map(({ digest }) => digest)] },
      history: [
        ...(base?.history ?? []),
        { created, created_by: createdBy, comment, empty_layer: changes === undefined },
      ],
    });
    return this.assemble(configBlob.descriptor, [...(base?.layers ?? []), ...added], [...newLayers, configBlob]);
  }

  /** Makes an image of blobs that exist, or are among `newBlobs`. */
  async assemble(
    configBlob: Descriptor,
    layers: readonly Descriptor[],
    newBlobs: readonly NewBlob[] = [],
  ): Promise<OciImage> {
    const manifest = await this.toJsonBlob({
      schemaVersion: 2,
      mediaType: `${oci}.manifest.v1+json`,
      config: { mediaType: `${oci}.config.v1+json`, ...configBlob },
      layers: layers.map((blob) => ({ mediaType: `${oci}.layer.v1.tar`, ...blob })),
    });
    await this.blobs.putAll([...newBlobs, manifest]);
    return this.read(manifest.descriptor.digest);
  }

  /** The files of an image. Never change them. */
  async treeOf({ layers }: Pick<OciImage, 'layers'>): Promise<FolderNode> {
    const last = layers.at(-1);
    if (last === undefined) return emptyTree;
    const key = layers.map(({ digest }) => digest).join();
    const known = this.trees.get(key)?.deref();
    if (known !== undefined) return known;
    const lower = await this.treeOf({ layers: layers.slice(0, -1) });
    const files = copyOf(lower);
    await readTar(slicesOf(await this.blobs.get(last.digest)), files, this.pause, { isLayer: true });
    for (const [other, tree] of this.trees) if (tree.deref() === undefined) this.trees.delete(other);
    this.trees.set(key, new WeakRef(files.rootVolume.root));
    this.lowerTrees.set(files.rootVolume.root, lower);
    this.layerNumbers.set(files.rootVolume, layers.length);
    return files.rootVolume.root;
  }

  /** The paths of the files in an image's tree that are not from the lab's catalog. */
  builtFilesOf({ history }: OciImage, tree: FolderNode): readonly string[] {
    const labLayerCount = history.filter((step) => step.created_by === labLayerStep).length;
    return listBuiltFiles(tree, ({ owner }) => ((owner && this.layerNumbers.get(owner)) ?? 0) > labLayerCount);
  }

  private toJsonBlob(value: object): Promise<NewBlob> {
    return toNewBlob([encodeText(JSON.stringify(value))], this.pause);
  }

  private async document(digest: string): Promise<string> {
    if ((this.blobs.sizeOf(digest) ?? 0) > documentBytesMax)
      refuse(413, `the description of an image may have at most ${documentBytesMax / 1024} KiB`);
    return decodeText(await this.blobs.get(digest));
  }
}

import { catalogWithAddOns } from '../../../add-ons/index.ts';
import {
  imageAlternative,
  otherLanguageIn,
  otherLanguageText,
  serverText,
  isAbsentImage,
} from '../../../base/index.ts';
import {
  familiarName,
  ImageError,
  type ImageReference,
  isInLocalRegistry,
  type MissingImage,
  parseImageReference,
  spellingsOf,
} from '../../../formats/index.ts';
import { buildImage, createRegistry, type Image, nameOfDigest } from '../../../images/index.ts';
import { refuse } from '../docker-error.ts';
import { changesOf } from '../files/file-tree.ts';
import type { KeptMap } from '../kept-map.ts';
import { fromImageConfig, toImageConfig } from '../run-config.ts';
import type { Surroundings } from '../engine-options.ts';
import { type ImageFormat, type OciImage, sizeOf, labLayerStep } from './oci-image.ts';

const uvText = serverText(
  "uv needs native code, which this lab can't run. Export the locked versions on your computer:\n  uv export --no-dev --no-hashes --no-emit-project -o requirements.txt\nThen use the python image and pip, and start the app without `uv run`:\n  COPY requirements.txt .\n  RUN pip install -r requirements.txt",
);

const absentText = serverText(
  'this lab can\'t run this image. Use your real Docker in an ordinary terminal, or "Run on a Real Cluster" in VS Code on the desktop',
);

/** The lab's own images all have this date, so that their ids are the same for everybody. */
const catalogDate = '2026-01-01T00:00:00Z';
const pushedMax = 200;
const chartLayerType = 'application/vnd.cncf.helm.chart.content.v1.tar+gzip';

/** The lab's registry, which stands for Docker Hub and all others: the lab's own images, and those that were pushed. */
export class Hub {
  /** By long name, in the spelling of the last push. */
  readonly pushed: KeptMap<OciImage>;
  private readonly around: Surroundings;
  private readonly format: ImageFormat;
  private readonly catalog = createRegistry(catalogWithAddOns);
  private catalogRepositories: ReadonlySet<string> | undefined;
  /** The names of the lab's own images that were asked for, by the digest of their manifest. */
  private readonly served = new Map<string, string>();

  constructor(around: Surroundings, format: ImageFormat, pushed: KeptMap<OciImage>) {
    this.around = around;
    this.format = format;
    this.pushed = pushed;
  }

  findPushed(reference: ImageReference): OciImage | undefined {
    const { name, repository, digest } = this.catalog.originalOf(reference) ?? reference;
    const hasDigest = ([other, { manifest }]: [string, OciImage]) =>
      manifest.digest === digest && spellingsOf(repository).includes(parseImageReference(other).repository);
    return findBySpelling(this.pushed, name) ?? [...this.pushed].find(hasDigest)?.[1];
  }

  /** True if the name is that of a Helm chart. helm pushes without the registry's port. */
  isChart(reference: ImageReference): boolean {
    const pushed = this.findPushed(reference);
    if (pushed !== undefined) return hasChartLayer(pushed);
    const repositories = spellingsOf(reference.repository.replace(/:\d+\//, '/'));
    const hasChart = [...this.pushed].some(
      ([name, image]) => hasChartLayer(image) && repositories.includes(parseImageReference(name).repository),
    );
    return hasChart && this.tagsOf(reference.repository) === undefined;
  }

  /** Throws DockerError with what the user may have meant. */
  async get(reference: ImageReference): Promise<OciImage> {
    const pushed = this.findPushed(reference);
    if (pushed !== undefined) return pushed;
    const name = this.served.get(reference.digest ?? '') ?? (await this.taggedName(reference));
    const { config, layers = [] } = this.ownImage(name, this.catalog.originalOf(reference) ?? reference);
    const step = { created: catalogDate, config: fromImageConfig(config) };
    let image: OciImage | undefined;
    for (const layer of layers) {
      const changes = changesOf(buildImage({ config: {}, layers: [layer] }).root);
      image = await this.format.extend(image, { ...step, createdBy: labLayerStep, changes });
    }
    image = await this.format.extend(image, { ...step, createdBy: `CMD ${JSON.stringify(config.command)}` });
    this.served.set(image.manifest.digest, name);
    return image;
  }

  /** True if a node could pull this image. Unlike `get`, it writes nothing. */
  async has(name: string): Promise<boolean> {
    try {
      const reference = parseImageReference(name);
      return (this.findPushed(reference) ?? this.catalog.resolve(await this.taggedName(reference))) !== undefined;
    } catch (error) {
      if (error instanceof ImageError) return false;
      throw error;
    }
  }

  /** For an image that `has` denies. */
  explainMissing(reference: ImageReference): MissingImage['cause'] {
    return this.catalog.explainMissing(reference);
  }

  /** Those of these images whose repository is one of the lab's own. */
  inCatalog(names: readonly string[]): readonly string[] {
    this.catalogRepositories ??= new Set(this.catalog.repositories().keys());
    return names.filter((name) => {
      const reference = parseImageReference(name);
      return this.catalogRepositories?.has((this.catalog.originalOf(reference) ?? reference).repository);
    });
  }

  /** A pushed image as a node runs it. */
  async forNode(reference: ImageReference): Promise<Image | undefined> {
    const image = this.findPushed(reference);
    return image && this.toNodeImage(image);
  }

  /** Any image of the engine as a node runs it. */
  async toNodeImage(image: OciImage): Promise<Image> {
    const [config, root] = [toImageConfig(image.config), await this.format.treeOf(image)];
    return {
      config,
      root,
      digest: image.manifest.digest,
      sizeBytes: sizeOf(image),
      volumes: Object.keys(image.config.Volumes),
      builtFiles: this.format.builtFilesOf(image, root),
      isPushed: true,
    };
  }

  /** Throws DockerError if nobody may push there. */
  checkPush(reference: ImageReference): void {
    if (!this.catalog.takesPush(reference)) refuse(403, 'denied: requested access to the resource is denied');
  }

  async put({ name }: ImageReference, image: OciImage): Promise<void> {
    if (this.pushed.size >= pushedMax && findBySpelling(this.pushed, name) === undefined)
      refuse(
        403,
        serverText('denied: the registry keeps {0} tags. Make room with: kubectl delete dockerimages --all', pushedMax),
      );
    for (const other of spellingsOf(name).slice(1)) this.pushed.delete(other);
    await this.pushed.set(name, image).save();
    this.around.tell('image', 'push', familiarName(name));
  }

  async remove(name: string): Promise<void> {
    if (this.pushed.delete(name)) await this.pushed.save();
    this.around.tell('image', 'untag', familiarName(name));
  }

  /** All repositories with their tags. Of the lab's own images, only the newest tags. */
  repositories(): ReadonlyMap<string, readonly string[]> {
    const all = new Map([...this.catalog.repositories()].map(([name, tags]) => [name, tags.newest()]));
    for (const { repository, tag } of [...this.pushed.keys()].map(parseImageReference)) {
      const listed = spellingsOf(repository).find((spelling) => all.has(spelling)) ?? repository;
      all.set(listed, [...new Set((all.get(listed) ?? []).concat(tag ?? []))]);
    }
    return all;
  }

  /** Undefined if the repository does not exist. */
  tagsOf(repository: string): readonly string[] | undefined {
    return findBySpelling(this.repositories(), repository);
  }

  private async taggedName(reference: ImageReference): Promise<string> {
    return ((await nameOfDigest(this.catalog.originalOf(reference) ?? reference)) ?? reference).name;
  }

  private ownImage(name: string, { repository }: ImageReference): Image {
    try {
      return this.catalog.resolve(name);
    } catch (error) {
      if (!(error instanceof ImageError)) throw error;
      const tags = this.tagsOf(repository);
      if (tags === undefined && isInLocalRegistry(repository))
        refuse(
          404,
          serverText('manifest for {0} not found: manifest unknown. Nothing was pushed under this name', name),
        );
      const language = otherLanguageIn(error.message);
      if (language !== undefined) refuse(404, `${familiarName(repository)}: ${otherLanguageText(language)}`);
      if (/\/astral(?:-sh)?\/uv$/.test(repository)) refuse(404, `${familiarName(repository)}: ${uvText}`);
      const alternative = imageAlternative(familiarName(repository));
      if (alternative !== undefined) refuse(404, `${familiarName(repository)}: ${alternative.text}`);
      if (isAbsentImage(familiarName(repository))) refuse(404, `${familiarName(repository)}: ${absentText}`);
      const meant = /did you mean (\S+)\?/.exec(error.message)?.[1];
      if (tags !== undefined)
        refuse(
          404,
          serverText(
            'manifest for {0} not found: manifest unknown. There are the tags {1}',
            familiarName(name),
            tags.join(', '),
          ),
        );
      const denied = `pull access denied for ${familiarName(repository)}, repository does not exist`;
      return refuse(
        404,
        meant === undefined
          ? serverText(
              "{0} or may require 'docker login'. The lab is offline. It has the images that docker search finds. Any other public image needs your real Docker",
              denied,
            )
          : serverText("{0} or may require 'docker login'. Did you mean {1}?", denied, meant),
      );
    }
  }
}

const hasChartLayer = ({ layers }: OciImage): boolean => layers.some(({ mediaType }) => mediaType === chartLayerType);

function findBySpelling<T>(byName: ReadonlyMap<string, T>, name: string): T | undefined {
  return byName.get(spellingsOf(name).find((spelling) => byName.has(spelling)) ?? name);
}

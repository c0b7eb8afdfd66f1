import { serverText } from '../../../base/index.ts';
import {
  familiarName,
  type ImageReference,
  parseImageReference,
  type RecordedBuild,
  shortId,
} from '../../../formats/index.ts';
import { refuse } from '../docker-error.ts';
import { byIdPrefix } from '../identifiers.ts';
import type { KeptMap } from '../kept-map.ts';
import type { Surroundings } from '../engine-options.ts';
import type { OciImage } from './oci-image.ts';

/** With the steps of builds. */
const imagesMax = 1000;

/** An image that `docker images -a` shows. */
export interface LocalImage extends OciImage {
  /** Long names with a tag or a digest. */
  readonly names: readonly string[];
  /** The long names under which it is loaded into the nodes. They keep it after `docker rmi`. */
  readonly namesOnNodes?: readonly string[];
  /** Its names before a newer image last took one of them. */
  readonly formerNames?: readonly string[];
  /** True for an unchanged image of the lab. */
  readonly isOfLab?: boolean;
  /** The long name under which it came from the registry. */
  readonly pulledAs?: string;
  /** For a step of a build: the image before it, and what the step did. */
  readonly parent?: string | undefined;
  readonly cacheKey?: string;
  /** True for a step that only *Run in the Lab* has built and used. */
  readonly isOfRun?: boolean;
  /** The builds of *Run in the Lab* that have given this image, each with the last steps of its stages. */
  readonly runBuilds?: readonly (RecordedBuild & { readonly stageIds: readonly string[] })[];
}

/** A line of the answer to `docker rmi`. */
export type Removal = { readonly Untagged: string } | { readonly Deleted: string };

export const tagsOf = ({ names }: LocalImage) => names.filter((name) => !name.includes('@')).map(familiarName);

/** The images on the learner's machine. */
export class LocalImages {
  readonly byId: KeptMap<LocalImage>;
  /** What the last build did with each of its steps, by the step's id. It is kept only in memory. */
  lastBuild: ReadonlyMap<string, 'cached' | 'built'> = new Map();
  private readonly around: Surroundings;
  private readonly usersOf: (imageId: string) => readonly { readonly id: string; readonly isRunning: boolean }[];

  constructor(around: Surroundings, byId: KeptMap<LocalImage>, usersOf: LocalImages['usersOf']) {
    this.around = around;
    this.byId = byId;
    this.usersOf = usersOf;
  }

  /** Finds an image by a name or the beginning of its id. */
  find(text: string): LocalImage | undefined {
    const { name } = parseImageReference(text);
    const named = [...this.byId.values()].find(({ names }) => names.includes(name));
    return named ?? byIdPrefix(this.byId, `sha256:${text.replace(/^sha256:/, '')}`);
  }

  get(text: string): LocalImage {
    return this.find(text) ?? refuse(404, `No such image: ${familiarName(parseImageReference(text).name)}`);
  }

  /** The newest first. Without `withSteps`, leaves out the steps of builds and what only the nodes have. */
  list(withSteps: boolean): readonly LocalImage[] {
    const parents = new Set(Array.from(this.byId.values(), ({ parent }) => parent));
    return [...this.byId.values()]
      .filter(
        ({ id, names, namesOnNodes }) => withSteps || names.length > 0 || !(parents.has(id) || namesOnNodes?.length),
      )
      .reverse()
      .sort((a, b) => Date.parse(b.created) - Date.parse(a.created));
  }

  /** The size of all layers. One that several images share counts once. */
  get layerBytes(): number {
    const layers = [...this.byId.values()].flatMap((image) => image.layers);
    const sizes = new Map(layers.map(({ digest, size }) => [digest, size]));
    return [...sizes.values()].reduce((sum, size) => sum + size, 0);
  }

  /** Keeps an image, and moves these names to it. */
  async add(image: Omit<LocalImage, 'names'>, references: readonly ImageReference[] = []): Promise<LocalImage> {
    const moved = references.map(({ name }) => name);
    const added = this.addUnsaved(image, moved);
    await this.byId.save();
    for (const name of moved) this.around.tell('image', 'tag', image.id, { name: familiarName(name) });
    return added;
  }

  /** The same with long names, but the caller must save the table before it answers. */
  addUnsaved(image: Omit<LocalImage, 'names'>, moved: readonly string[] = []): LocalImage {
    const count = [...this.byId.values()].reduce((sum, { names }) => sum + (names.length || 1), moved.length);
    if (count >= imagesMax)
      refuse(
        507,
        serverText('the lab keeps {0} images and steps of builds. Make room with: docker image prune -a', imagesMax),
      );
    for (const other of this.byId.values()) this.untag({ ...other, formerNames: other.names }, moved);
    const known = this.byId.get(image.id) ?? { ...image, names: [], namesOnNodes: [] };
    const added = { ...known, names: [...new Set([...known.names, ...moved])] };
    this.byId.set(image.id, added);
    return added;
  }

  /** Removes a name, or with its last name the image. */
  async remove(text: string, force: boolean, keepsParents = false): Promise<readonly Removal[]> {
    const image = this.get(text);
    const { name } = parseImageReference(text);
    const isByName = image.names.includes(name);
    const isLast = !isByName || tagsOf(image).every((tag) => tag === familiarName(name));
    if (isLast) this.checkRemoval(image, isByName ? text : undefined, force);
    const names = isLast ? image.names : [name];
    this.untag(image, names);
    const removals = [
      ...names.map((one) => ({ Untagged: familiarName(one) })),
      ...this.deleteUnused(image.id, keepsParents),
    ];
    await this.byId.save();
    this.around.tell('image', this.byId.has(image.id) ? 'untag' : 'delete', image.id);
    return removals;
  }

  /** Removes a long name, and the unused images that were left without a name when it moved on. */
  async removeWithEarlierBuilds(name: string): Promise<void> {
    for (const { id, formerNames } of this.byId.values()) if (formerNames?.includes(name)) this.deleteUnused(id);
    await this.remove(name, true);
  }

  /** The image that is loaded into the nodes under a long name. */
  findOnNodes(name: string): LocalImage | undefined {
    return [...this.byId.values()].find(({ namesOnNodes }) => namesOnNodes?.includes(name));
  }

  /** Moves a long name on the nodes to the image with this id, or removes the name. */
  async setOnNodes(name: string, id: string | undefined): Promise<void> {
    const old = this.findOnNodes(name);
    if (old !== undefined)
      this.byId.set(old.id, { ...old, namesOnNodes: old.namesOnNodes?.filter((other) => other !== name) ?? [] });
    const image = this.byId.get(id ?? '');
    if (image !== undefined) this.byId.set(image.id, { ...image, namesOnNodes: [...(image.namesOnNodes ?? []), name] });
    if (old !== undefined) this.deleteUnused(old.id);
    await this.byId.save();
  }

  isUsed(id: string): boolean {
    return this.usersOf(id).length > 0 || [...this.byId.values()].some(({ parent }) => parent === id);
  }

  private checkRemoval(image: LocalImage, name: string | undefined, force: boolean): void {
    const users = this.usersOf(image.id);
    const user = users.find(({ isRunning }) => isRunning) ?? users[0];
    const [id, container] = [shortId(image.id), shortId(user?.id ?? '')];
    const conflict = (words: string) => refuse(409, `conflict: unable to ${words}`);
    if (name !== undefined) {
      if (user !== undefined && !force)
        conflict(
          `remove repository reference "${name}" (must force) - container ${container} is using its referenced image ${id}`,
        );
    } else if (user?.isRunning)
      conflict(`delete ${id} (cannot be forced) - image is being used by running container ${container}`);
    else if (user === undefined && this.isUsed(image.id))
      conflict(`delete ${id} (cannot be forced) - image has dependent child images`);
    else if (!force && user !== undefined)
      conflict(`delete ${id} (must be forced) - image is being used by stopped container ${container}`);
    else if (!force && tagsOf(image).length > 1)
      conflict(`delete ${id} (must be forced) - image is referenced in multiple repositories`);
  }

  private untag(image: LocalImage, gone: readonly string[]): void {
    const names = image.names.filter((name) => !gone.includes(name));
    if (names.length < image.names.length) this.byId.set(image.id, { ...image, names });
  }

  /** Deletes an image that nobody needs, and then the steps before it. */
  private deleteUnused(id: string, keepsParents = false): readonly Removal[] {
    const image = this.byId.get(id);
    if (image === undefined || image.names.length > 0 || image.namesOnNodes?.length || this.isUsed(id)) return [];
    this.byId.delete(id);
    return [{ Deleted: id }, ...(keepsParents ? [] : this.deleteUnused(image.parent ?? ''))];
  }
}

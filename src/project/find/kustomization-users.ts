import { addTo, listOf } from '../../base/index.ts';
import { isYamlMap } from '../../formats/index.ts';
import { comparablePath, isInFolder, isSamePath } from '../files/paths.ts';
import { parseProjectFile, type ProjectFile, type ProjectFiles } from '../files/project-files.ts';

const listingFields = ['resources', 'bases', 'components', 'patches', 'patchesStrategicMerge'];

/** By each path: the kustomizations that name it. */
type Listings = ReadonlyMap<string, readonly ProjectFile[]>;
const listingsOfProject = new WeakMap<ProjectFiles, Listings>();

/** The kustomizations that read a file, directly or through a base or a component. */
export function kustomizationsUsing(listed: ProjectFiles, file: string): readonly ProjectFile[] {
  const naming = (path: string): readonly ProjectFile[] => listingsOf(listed).get(comparablePath(path)) ?? [];
  const mayRead = ({ file: own, folder, text }: ProjectFile): boolean =>
    isSamePath(own, file) || (text === '' && isInFolder(listed.paths, folder, file));
  const users = new Set([...kustomizationsOf(listed).filter(mayRead), ...naming(file)]);
  for (const { folder } of users) for (const each of naming(folder)) users.add(each);
  return [...users];
}

/** True if another kustomization builds on this one. */
export const isBase = (listed: ProjectFiles, kustomization: ProjectFile): boolean =>
  listingsOf(listed)
    .get(comparablePath(kustomization.folder))
    ?.some((each) => each !== kustomization) === true;

/** A component has no meaning without a kustomization that uses it. */
export const isComponent = ({ text }: ProjectFile): boolean => /^kind: +["']?Component\b/m.test(text);

export const kustomizationsOf = ({ files }: ProjectFiles): readonly ProjectFile[] =>
  files.filter(({ type }) => type === 'kustomize');

function listingsOf(listed: ProjectFiles): Listings {
  const known = listingsOfProject.get(listed);
  if (known !== undefined) return known;
  const listings = new Map<string, ProjectFile[]>();
  for (const each of kustomizationsOf(listed))
    for (const entry of entriesOf(each))
      addTo(listings, comparablePath(listed.paths.resolve(each.folder, entry)), each);
  listingsOfProject.set(listed, listings);
  return listings;
}

/**
 * The files and folders that a kustomization lists, or was meant to. One with a tab or a misspelled field must count
 * too: kustomize then reports the mistake, while its raw manifests would go to the wrong namespace.
 */
function entriesOf(kustomization: ProjectFile): ReadonlySet<string> {
  const content = parseProjectFile(kustomization);
  const listed = (isYamlMap(content) ? listingFields.flatMap((field) => listOf(content[field])) : [])
    .map((entry) => (typeof entry === 'object' && entry !== null && 'path' in entry ? entry.path : entry))
    .filter((entry) => typeof entry === 'string');
  const words = kustomization.text.replace(/(?<=^|\s)#.*/g, '').split(/[\s:,='"[\]{}]+/);
  // Beside a list, a bare word such as `dev` is more likely a namespace than a folder.
  const meant = words.filter((word) => /[./]\w/.test(word) || (listed.length === 0 && word !== ''));
  return new Set([...listed, ...meant]);
}

import { toYaml } from '../../formats/index.ts';
import type { KubernetesObject, ObjectRef } from '../../kubernetes/api/index.ts';
import { type Cluster, hooksOf, type Item, itemsOf, liveObject, splitManifests } from '../../tools/helm/index.ts';
import type { Draft } from './draft-release.ts';

/** An object that a revision sends. */
export interface ReleaseObject {
  readonly role: 'definition' | 'hook' | 'manifest';
  readonly ref: ObjectRef;
  /** With its namespace. */
  readonly body: KubernetesObject;
  /** One YAML document, as it was rendered. */
  readonly text: string;
}

/** What an install or upgrade sends, in Helm's order. It leaves out other hooks, and definitions that exist. */
export async function objectsOfDraft(cluster: Cluster, draft: Draft): Promise<readonly ReleaseObject[]> {
  const { release, base, definitions } = draft;
  const objects: ReleaseObject[] = [];
  const add = async (role: ReleaseObject['role'], manifest: string): Promise<void> => {
    for (const { text } of splitManifests(manifest)) {
      const items = await itemsOf(cluster, text);
      for (const item of items)
        if (role !== 'definition' || (await liveObject(cluster, item)) === undefined)
          objects.push({
            role,
            ref: refOf(item),
            body: item.object,
            text: items.length > 1 ? toYaml(item.object) : text,
          });
    }
  };
  const event = base === undefined ? 'install' : 'upgrade';
  const before = hooksOf(release, `pre-${event}`);
  const after = hooksOf(release, `post-${event}`).filter((hook) => !before.includes(hook));

  for (const { source, text } of definitions) await add('definition', `# Source: ${source}\n${text}`);
  for (const { path, manifest } of before) await add('hook', `# Source: ${path}\n${manifest}`);
  await add('manifest', release.manifest ?? '');
  for (const { path, manifest } of after) await add('hook', `# Source: ${path}\n${manifest}`);
  return objects;
}

/** Names the object of an item. */
export function refOf({ object: { apiVersion = '' }, mapping: { kind }, namespace, name }: Item): ObjectRef {
  return { apiVersion, kind, name, ...(namespace !== '' && { namespace }) };
}

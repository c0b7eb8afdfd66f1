import type { ProjectSource } from '../../formats/messages/index.ts';
import type { KubernetesObject, ObjectRef } from '../../kubernetes/api/index.ts';
import { containerImagesOf } from '../apply/send/index.ts';
import type { Recipe } from '../images/find-recipes.ts';
import type { ProjectImages } from '../images/project-images.ts';
import type { WrittenRun } from '../observe/await-app.ts';
import type { RunPlan } from '../plan/plan-run.ts';

/** An object of a project in the cluster. */
export interface WrittenObject {
  readonly ref: ObjectRef;
  /** As the server had it just after the write: with its defaults, its namespace and the built images. */
  readonly object: KubernetesObject;
  /** With the namespace that it was given. */
  readonly source: ProjectSource;
  /** What its own images were built from. */
  readonly builds?: readonly (Pick<Recipe, 'context' | 'dockerfile' | 'text'> & { readonly image: string })[];
}

/** All objects of the project, apart from the hooks of charts. */
export function writtenObjectsOf(
  { items }: RunPlan,
  { objects }: WrittenRun,
  images: ProjectImages,
): readonly WrittenObject[] {
  return items.flatMap((item) => {
    const object = objects.get(item) ?? item.live;
    if (object === undefined || item.role === 'hook') return [];
    const builds = containerImagesOf(object).flatMap((image) => {
      const recipe = images.recipeOf(image);
      return recipe === undefined ? [] : { ...recipe, image };
    });
    return { ref: { ...item.ref, name: object.metadata.name }, object, source: item.part.source, builds };
  });
}

import { fieldsOf, message, MessageError, shortText, textOf } from '../../base/index.ts';
import { type JsonObject, type ObjectRef, splitApiVersion } from '../../kubernetes/api/index.ts';
import { refOfItem } from '../apply/index.ts';
import type { Run } from '../run/run.ts';
import type { Part } from './part.ts';

/** A rendered object, before it is planned. */
export interface ProjectObject {
  readonly part: Part;
  readonly body: JsonObject;
  /** It has a namespace also if its kind has none. */
  readonly ref: ObjectRef;
}

/** What a run takes of its sources. */
export interface Selection {
  readonly parts: readonly Part[];
  readonly objects: readonly ProjectObject[];
  /** They are left out. What the cluster has of them stays as it is, unless it belongs to a release. */
  readonly skipped: readonly ProjectObject[];
}

const namesCharactersMax = 300;

/** How `--skip` names an object, such as deployment/api. */
export function skipNameOf(body: JsonObject): string {
  const { name, generateName } = fieldsOf(body, 'metadata');
  return `${textOf(body['kind']).toLowerCase()}/${textOf(name ?? generateName)}`;
}

/** The objects of all parts, without those that the request leaves out. Rejects if it names an unknown one. */
export async function selectObjects({ request, cluster }: Run, parts: readonly Part[]): Promise<Selection> {
  const objects = parts.flatMap((part) =>
    part.sentObjects().map((body) => ({ part, body, ref: refOfItem({ body }, part.source.namespace) })),
  );
  const { skipped: words = [] } = request;
  const served = words.length === 0 ? [] : await cluster.kubectl.mapper.all();
  const namesOf = ({ body, ref }: ProjectObject): readonly string[] => {
    const [kind = '', name] = skipNameOf(body).split('/');
    const { group } = splitApiVersion(ref.apiVersion);
    const { resource = kind, shortNames = [] } =
      served.find((each) => each.kind === ref.kind && each.group === group) ?? {};
    return [kind, resource, ...shortNames].flatMap((each) => [
      `${each}/${name}`,
      `${each}.${group}/${name}`.toLowerCase(),
    ]);
  };

  const named = words.flatMap((word) => {
    const found = objects.filter((object) => namesOf(object).some((name) => name.toLowerCase() === word.toLowerCase()));
    if (found.length > 0) return found;
    const all = shortText(objects.map(({ body }) => skipNameOf(body)).join(', '), namesCharactersMax);
    throw new MessageError(message('The project has no object {0}. It has: {1}', word, all));
  });
  return without({ parts, objects, skipped: [] }, named);
}

/** Leaves out these objects, and their namesakes in other namespaces. */
export function without({ parts, objects, skipped }: Selection, more: readonly ProjectObject[]): Selection {
  const isSkipped = isAmong(more);
  return {
    parts,
    objects: objects.filter(({ body }) => !isSkipped(body)),
    skipped: [...skipped, ...objects.filter(({ body }) => isSkipped(body))],
  };
}

/** Tells whether an object has the kind and name of one of these. */
export function isAmong(objects: readonly ProjectObject[]): (body: JsonObject) => boolean {
  const names = new Set(objects.map(({ body }) => skipNameOf(body)));
  return (body) => names.size > 0 && names.has(skipNameOf(body));
}

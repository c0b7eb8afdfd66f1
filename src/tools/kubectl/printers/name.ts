import { splitApiVersion } from '../../../kubernetes/api/index.ts';

/** `pod/web` or `deployment.apps/web`. Throws if the object has no kind. */
export function nameOf(object: unknown): string {
  const { apiVersion = '', kind = '', metadata } = object as ObjectWithName;
  if (kind === '' && apiVersion === '')
    throw new Error('missing apiVersion or kind; try GetObjectKind().SetGroupVersionKind() if you know the type');
  const name = metadata?.name || '<unknown>';
  if (kind === '') throw new Error(`missing kind for resource with name ${name}`);
  return `${resourceKind(apiVersion, kind)}/${name}`;
}

interface ObjectWithName {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: { readonly name?: string };
  readonly items?: readonly unknown[];
}

/** `pod` or `deployment.apps`. */
export function resourceKind(apiVersion: string, kind: string): string {
  const { group } = splitApiVersion(apiVersion);
  return `${kind.toLowerCase()}${group === '' ? '' : `.${group}`}`;
}

/** Which kind of dry run the user asked for. */
export type DryRun = 'none' | 'client' | 'server';

/** What follows the report of a change. */
export const dryRunNotes = { none: '', client: ' (dry run)', server: ' (server dry run)' };

/** A line for each object, e.g. `deployment.apps/web created (dry run)`; without an operation only its name. */
export function printNames(object: unknown, operation = '', dryRun: DryRun = 'none'): string {
  const { items, kind } = object as ObjectWithName;
  if (kind?.endsWith('List') && items !== undefined)
    return items.map((item) => printNames(item, operation, dryRun)).join('');
  return `${nameOf(object)}${operation === '' ? '' : ` ${operation}${dryRunNotes[dryRun]}`}\n`;
}

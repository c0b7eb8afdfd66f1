import { hasReason, type KubernetesList, newStatusError } from '../../../kubernetes/api/index.ts';
import type { Kubectl } from '../kubectl.ts';
import { groupVersionResource, type Mapping, pathOf } from './mapping.ts';
import { exactly } from './at-revision.ts';

/** Which objects of a list are read, and in which form. */
export interface ListOptions {
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /** How many objects a page has. 0: all. */
  readonly chunkSize?: number;
  /** Reads all objects as they were at this revision. 0 (default): as they are now. */
  readonly atRevision?: number;
  /** The Accept header for objects and lists; by default JSON. */
  readonly accept?: string;
  /** Asks for Tables whose rows contain the whole objects. */
  readonly includeObject?: boolean;
}

/** Reads a list page by page. Kubernetes: client-go/tools/pager. */
export async function* listPages(
  kubectl: Kubectl,
  mapping: Mapping,
  namespace: string,
  { labelSelector = '', fieldSelector = '', chunkSize = 500, atRevision = 0, accept, includeObject }: ListOptions,
): AsyncIterable<KubernetesList> {
  let token: string | undefined;
  do {
    const page: KubernetesList = await kubectl.api
      .get<KubernetesList>(pathOf(mapping, namespace), {
        accept,
        query: {
          includeObject: includeObject === true ? 'Object' : undefined,
          labelSelector: labelSelector || undefined,
          fieldSelector: fieldSelector || undefined,
          limit: chunkSize > 0 ? chunkSize : undefined,
          continue: token,
          ...(atRevision > 0 && token === undefined ? exactly(atRevision) : {}),
        },
      })
      .catch((error: unknown) => {
        throw listError(error, mapping, labelSelector, fieldSelector);
      });
    yield page;
    token = page.metadata.continue || undefined;
  } while (token !== undefined);
}

/** Adds to the server's error which list was asked for. Kubernetes: resource.EnhanceListError. */
function listError(error: unknown, mapping: Mapping, labelSelector: string, fieldSelector: string): unknown {
  if (!hasReason(error, 'BadRequest', 'NotFound')) return error;
  const subject = JSON.stringify(groupVersionResource(mapping));
  const what =
    labelSelector === '' && fieldSelector === ''
      ? `Unable to list ${subject}`
      : `Unable to find ${subject} that match label selector ${JSON.stringify(labelSelector)}, field selector ${JSON.stringify(fieldSelector)}`;
  return newStatusError(error.code, error.reason, `${what}: ${error.message}`);
}

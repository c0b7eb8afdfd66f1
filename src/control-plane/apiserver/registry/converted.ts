import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Call } from '../call.ts';
import { newInternalError } from '../errors.ts';
import { NotConverted, type RemoteConversion } from './endpoint.ts';

/** If objects change during the conversion, the request starts again, at most this many times. */
const attemptsMax = 100;

/** Runs a request on a version that a webhook converts. The objects that it reads are converted first. */
export async function handleConverted(
  call: Call,
  remote: RemoteConversion,
  run: () => Promise<object> | object,
): Promise<object> {
  await remote.makeReady(objectsOf(call));
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    try {
      return await run();
    } catch (error) {
      if (!(error instanceof NotConverted)) throw error;
      await remote.makeReady([error.stored]);
    }
  }
  throw newInternalError('the objects change faster than they are converted');
}

function objectsOf({ endpoint, verb, namespace, name }: Call): readonly KubernetesObject[] {
  const { objects } = endpoint.cache;
  if (verb === 'list' || verb === 'deletecollection') return objects.list(namespace === '' ? {} : { namespace });
  const object = objects.get(namespace, name)?.object;
  return object === undefined || verb === 'create' ? [] : [object];
}

import { serverText } from '../../../base/index.ts';
import { type Application, refreshAnnotation } from '../../../kubernetes/api/index.ts';

const partRefusal = serverText('A remote base or a dependency has not been downloaded.');
/** How 0.5 failed on those: `The chart lacks redis.`, or `evalsymlink failure on '/k8s/https:/github.com/a/b'`. */
const oldPartFailure = /^The chart lacks |evalsymlink failure on '[^']*\/(?:https:|ssh:|git::|git@|github\.com[:/])/;

/**
 * Older releases refused remote repositories, bases and dependencies. An upgrade alone must not download and run one,
 * so such an Application waits for a refresh or a sync. Returns the message for its status while it waits.
 */
export function heldDownload({ metadata, spec, status, operation }: Application): string | undefined {
  const url = spec.source?.repoURL ?? '';
  const isAsked = operation !== undefined || metadata.annotations?.[refreshAnnotation] !== undefined;
  if (isAsked) return undefined;
  const messages = status?.conditions?.map(({ message = '' }) => message) ?? [];
  const refusals = [partRefusal, ...(/^https:/i.test(url) ? [`${url} is not on this computer.`] : [])];
  const refusal = messages.some((message) => oldPartFailure.test(message))
    ? partRefusal
    : refusals.find((each) => messages.some((message) => message.startsWith(each)));
  return refusal
    ? serverText('{0} If you trust its owner, refresh this Application, and the lab downloads it.', refusal)
    : undefined;
}

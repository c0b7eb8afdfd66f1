import { serverText } from '../../../base/index.ts';
import { type Application, refreshAnnotation } from '../../../kubernetes/api/index.ts';

/**
 * Releases before 0.5 refused remote repositories. An upgrade alone must not download and run one, so such an
 * Application waits for a refresh or a sync. Returns the message for its status while it waits.
 */
export function heldDownload({ metadata, spec, status, operation }: Application): string | undefined {
  const url = spec.source?.repoURL ?? '';
  const isAsked = operation !== undefined || metadata.annotations?.[refreshAnnotation] !== undefined;
  if (isAsked || !/^https:/i.test(url)) return undefined;
  const refusal = `${url} is not on this computer.`;
  return status?.conditions?.some(({ message }) => message?.startsWith(refusal))
    ? serverText('{0} If you trust its owner, refresh this Application, and the lab downloads it.', refusal)
    : undefined;
}

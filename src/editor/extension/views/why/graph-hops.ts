import { say, type Translate } from '../../../../base/index.ts';
import { refKey } from '../../../../kubernetes/api/index.ts';
import { type ManifestField, manifestFieldOf, type RequestHop, type RequestPath } from '../../../../why/index.ts';
import type { GraphHop } from '../../../protocol/index.ts';
import type { WhyQuestion } from './answer-question.ts';

/** `shop.localhost/api` or `web → api:80`. A query may hold a token, so it is left out. */
export function questionTitle(question: WhyQuestion, t: Translate): string {
  if (question.type === 'object') {
    const { kind, name } = question.ref;
    return `${t('Why?')} ${kind === 'DockerContainer' ? t('Container') : kind} ${name}`;
  }
  const [from, target] =
    question.type === 'send'
      ? [question.from, question.url.replace(/^http:\/\/|[?#].*/gs, '').replace(/^([^/]*)\/$/, '$1')]
      : [question.request.path[0]?.writtenAs ?? question.request.path[0]?.object, question.request.target];
  return from === undefined ? target : `${from.name} → ${target}`;
}

/** The hops of the strip, in which a pod and its port are one. */
export function joinPorts(path: RequestPath): RequestPath {
  return path.flatMap((hop, index) => {
    if (hop.type === 'Port' && path[index - 1]?.type === 'Pod') return [];
    const next = path[index + 1];
    return hop.type === 'Pod' && next?.type === 'Port' ? { ...hop, ...next, type: hop.type } : hop;
  });
}

/** What a click on a hop opens: the field that makes it fail, or else the one that has routed the request. */
export function fieldOfHop({ cause, object, writtenAs = object, field = [] }: RequestHop): ManifestField | undefined {
  return (cause && manifestFieldOf(cause)) ?? (writtenAs && { object: writtenAs, field });
}

/** A path as the graph shows it. */
export function toGraphHops(path: RequestPath, t: Translate): readonly GraphHop[] {
  const cause = path.at(-1)?.cause;
  const blamed = cause && manifestFieldOf(cause)?.object;
  return joinPorts(path).map((hop) => ({
    ...hopLabels(hop, t),
    namespace: (hop.object ?? hop.writtenAs)?.namespace,
    object: hop.object,
    failure: hop.failure && say(hop.failure, t),
    isCause: blamed !== undefined && [hop.object, hop.writtenAs].some((ref) => ref && refKey(ref) === refKey(blamed)),
    canOpen: fieldOfHop(hop) !== undefined,
  }));
}

function hopLabels(
  { type, object, writtenAs = object, detail }: RequestHop,
  t: Translate,
): Pick<GraphHop, 'kind' | 'name' | 'detail'> {
  const name = writtenAs?.name;
  const [before = '', after] = detail?.split(' → ') ?? [];
  switch (type) {
    case 'Client':
      return { kind: t('Client'), name: name ?? t('your computer') };
    case 'Pod':
    case 'Service':
      return { kind: type, name: [name, before].filter(Boolean).join(':') };
    case 'Container':
      return { kind: t('Container'), name: [name, after].filter(Boolean).join(':') };
    case 'Port':
      return { kind: t('port'), name: before };
    case 'HTTP':
    case 'DNS':
      return { kind: type, name: before || t('no response'), detail: after };
    default:
      // The title has the host of an Ingress.
      return name === undefined
        ? { kind: type, name: before }
        : { kind: type, name, detail: detail?.replace(/^[^/]*\//, '/') };
  }
}

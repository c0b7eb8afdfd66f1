import { isPodReady } from '../../../kubernetes/api/index.ts';
import { numberAt, selectorAt } from './shared/check-fields.ts';
import type { CheckKind, PollContext } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import { podKind, podsOf, podsWith } from './shared/cluster-view.ts';
import type { BaseCheck } from '../lesson-check.ts';

/** An address answers. from: a pod with this label asks. Default: this machine asks. */
export interface HttpCheck extends BaseCheck {
  readonly url: string;
  readonly contains: string | undefined;
  readonly from: string | undefined;
  /** So many answers in a row must contain the text. */
  readonly times: number;
}

/** A check may ask for a page so many times in a row. */
const timesMax = 50;

export const httpCheck: CheckKind<HttpCheck> = {
  fields: ['contains', 'from', 'times'],
  parse: (place) => ({
    url: place.at('http').text(),
    contains: place.at('contains').optionalText(),
    from: place.has('from') ? selectorAt(place.at('from')) : undefined,
    times: place.has('times') ? Math.min(Number(numberAt(place.at('times'))), timesMax) : 1,
  }),
  watch: () => [podKind],
  reachesApp: true,
  async poll(check, context) {
    // The first answer that does not fit counts, or else the last one.
    let page = await readPage(check, context);
    for (let count = 1; count < check.times && page.includes(check.contains ?? ''); count++)
      page = await readPage(check, context);
    context.answers.set(check.id, page);
  },
  needs: ({ from }) => (from === undefined ? [] : [podsWith(from)]),
  calls: ({ url }) => url,
  evaluate(check, view) {
    const page = view.answer(check.id);
    if (page === undefined) return missing('{0} does not answer yet.', check.url);
    return check.contains === undefined || page.includes(check.contains)
      ? passed
      : missing('{0} answers, but without “{1}”.', check.url, check.contains);
  },
};

/** The port of an http URL. */
export const portOfUrl = (url: string): number => Number(new URL(url).port || 80);

async function readPage(check: HttpCheck, { view, reach }: PollContext): Promise<string> {
  if (check.from === undefined) {
    if (view.isOwnPort?.(portOfUrl(check.url)) === false) throw new Error(`this lab does not serve ${check.url}`);
    return reach.readPage(check.url);
  }
  const pod = podsOf(view, check.namespace, check.from).find(isPodReady);
  if (pod === undefined) throw new Error('no pod can ask');
  return reach.runInPod(check.namespace, pod.metadata.name, ['curl', '-s', '-m', '2', check.url]);
}

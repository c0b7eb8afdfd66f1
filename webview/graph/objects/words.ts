import { isPlaceholderNote } from '../../../src/kubernetes/health/index.ts';
import {
  type Box,
  type Fact,
  type Frame,
  isFactHidden,
  type Line,
  type ObjectItem,
  type PodState,
  routeRuleText,
} from '../../../src/editor/graph/index.ts';
import type { GraphReason } from '../../../src/editor/protocol/index.ts';
import { say, translate } from '../../shared/translate.ts';
import { numberText, stateWord } from '../state-words.ts';

/** What the words of a box depend on, apart from the box. */
export interface Wording {
  readonly isPreview: boolean;
  /** See `isFactHidden`. */
  readonly hiddenFacts?: readonly Fact[] | undefined;
  readonly quiet?: readonly string[] | undefined;
  reasonOf(box: Box): GraphReason | undefined;
}

/** How a box looks. Only error and warning have a colour of their own. */
export type Tone = 'ok' | 'busy' | 'warning' | 'error' | 'none';

/** The states of pods, from the one that matters least. */
export const podTones: Readonly<Record<PodState, Tone>> = {
  ready: 'ok',
  done: 'none',
  starting: 'busy',
  ending: 'busy',
  waiting: 'warning',
  notReady: 'warning',
  broken: 'error',
};

/** `Service web`, `Pod web-* (30)`. */
export function titleOf({ form, kind, name, items, isSelector }: Box): string {
  if (form === 'hidden-cause') return translate('something unknown');
  if (isSelector) return translate('pods with {0}', name);
  return form === 'stack' ? `${kind} ${name} (${numberText(items.length)})` : `${kind} ${name}`;
}

/** The label of a frame. */
export const frameTitle = ({ namespace }: Frame): string =>
  namespace === '' ? translate('Cluster-scoped objects') : `Namespace ${namespace}`;

/** How a box is, in a few words. */
export function stateOfBox(box: Box, { isPreview, reasonOf }: Wording): { readonly text: string; readonly tone: Tone } {
  const [item] = box.items;
  if (box.isGone) return { text: translate('Deleted'), tone: 'none' };
  if (item === undefined) return absentState(box, isPreview);
  if (box.form === 'planned') return { text: isPreview ? '' : translate('none now'), tone: 'none' };
  const reason = reasonOf(box);
  if (box.counts !== undefined && reason?.id !== 'placeholder') return stackState(box, reason);
  const { run } = item;
  if (reason !== undefined && (reason.health !== 'none' || isPlaceholderNote(reason)) && run?.state !== 'ending')
    return { text: reason.short, tone: reason.health };
  if (run !== undefined) return { text: stateWord(run.state, run), tone: podTones[run.state] };
  if (box.form === 'stack' && box.kind === 'ReplicaSet') return { text: translate('old versions'), tone: 'none' };
  return { text: item.state === undefined ? '' : say(item.state), tone: item.health };
}

function absentState({ form, isSelector }: Box, isPreview: boolean): ReturnType<typeof stateOfBox> {
  if (form === 'hidden-cause') return { text: translate('something is wrong'), tone: 'error' };
  if (form === 'person') return { text: translate('a name, not an object'), tone: 'none' };
  const tone = form === 'missing' ? 'error' : 'none';
  if (isPreview) return { text: translate('not in this file'), tone };
  if (form === 'unknown') return { text: translate('not listed here'), tone };
  return { text: isSelector ? translate('no pod has this label') : translate('does not exist'), tone };
}

function stackState({ counts, items }: Box, reason: GraphReason | undefined): ReturnType<typeof stateOfBox> {
  const count = (state: PodState): number => counts?.get(state) ?? 0;
  const worst = (Object.keys(podTones) as PodState[]).findLast((state) => count(state) > 0) ?? 'ready';
  const isTask = count('done') > count('ready');
  const [good, all] = [numberText(count(isTask ? 'done' : 'ready')), numberText(items.length)];
  return {
    text: isTask ? translate('{0}/{1} done', good, all) : translate('{0}/{1} ready', good, all),
    tone: reason === undefined || reason.health === 'none' ? podTones[worst] : reason.health,
  };
}

/** What exists in place of something that is missing. */
export function nearText({ near, isSelector }: Box): string | undefined {
  return near && (isSelector ? translate('pods have {0}', near.text) : translate('there is {0}', near.text));
}

/** For a box that stands in a frame but is not of its namespace. */
export function elsewhereText({ namespace, form }: Box, frame: string): string | undefined {
  if ((namespace ?? '') === frame || form === 'hidden-cause' || form === 'person') return undefined;
  return namespace === undefined ? translate('cluster-scoped') : translate('in namespace {0}', namespace);
}

/** What a line says, as a sentence. */
export function sentenceOf(line: Line): string {
  const { from, to, holder, state } = line;
  const target = holder === from ? to : from;
  if (target.form === 'hidden-cause') return translate('The lesson asks you to find out what. It has hints.');
  if (state === 'broken' && line.relation !== 'calls')
    return target.isSelector
      ? translate('{0} selects pods with {1}, but none match.', titleOf(holder), target.name)
      : translate('{0} refers to {1}, which does not exist.', titleOf(holder), titleOf(target));
  return relationSentence(line, titleOf(from), titleOf(to));
}

function relationSentence({ relation, state, rules, value, to: { form } }: Line, from: string, to: string): string {
  switch (relation) {
    case 'owns':
      return form === 'planned'
        ? translate('{0} creates {1} from its template.', from, to)
        : translate('{0} owns {1}.', from, to);
    case 'selects':
      if (state !== 'idle') return translate('{0} selects {1} by its labels, and sends it requests.', from, to);
      return form === 'planned'
        ? translate('{0} would select {1}, but there is none right now.', from, to)
        : translate('{0} selects {1}, but sends requests only to ready pods.', from, to);
    case 'routes':
      if (state === 'idle') return translate('{0} routes no requests to {1}.', from, to);
      return rules === undefined
        ? translate('{0} routes requests to {1}.', from, to)
        : translate('{0} routes requests to {1} ({2}).', from, to, rules.map(routeRuleText).join(', '));
    case 'calls':
      if (value !== '') return translate('{0} calls port {2}, which {1} does not have.', from, to, value);
      if (state === 'broken') return translate('A NetworkPolicy blocks calls from {0} to {1}.', from, to);
      return state === 'idle'
        ? translate('{0} called {1} before, but no call between the current pods was seen.', from, to)
        : translate('{0} was seen calling {1}.', from, to);
    case 'uses':
      return translate('{0} uses {1}.', from, to);
    case 'binds':
      return translate('{0} gets its permissions through {1}.', from, to);
    case 'grants':
      return translate('{0} grants the permissions of {1}.', from, to);
    case 'scales':
      return translate('{0} sets the number of pods of {1}.', from, to);
    case 'covers':
      return translate('{0} applies to {1}.', from, to);
  }
}

/** The field that makes a line, and whose it is. Undefined for a call, and while a lesson hides it. */
export function proofOf({
  from,
  to,
  holder,
  field,
  value,
}: Line): { readonly label: string; readonly code: string } | undefined {
  if (field === '' || from.form === 'hidden-cause' || to.form === 'hidden-cause') return undefined;
  return { label: titleOf(holder), code: `${field}: ${value === '' ? '{}' : value}` };
}

/** A pod's emptyDirs, a ConfigMap's values or a ReplicaSet's revision, unless a lesson hides them. */
export function contentsOf({ kind, namespace, form, items }: Box, { hiddenFacts, quiet }: Wording): readonly string[] {
  const [item] = items;
  const told = (fact: Fact, texts: readonly string[] = []): readonly string[] =>
    isFactHidden(fact, namespace, hiddenFacts, quiet) ? [] : texts;
  if (kind === 'Pod')
    return told(
      'volumes',
      item?.pod?.emptyDirs?.map((name) => `emptyDir ${name}`),
    );
  if (item?.values && form !== 'stack')
    return told(
      'values',
      item.values.map(([key, value]) => `${key}: ${value.trimEnd()}`),
    );
  if (item?.revision === undefined) return [];

  const revisions = items.flatMap(({ revision }) => revision ?? []).sort((a, b) => a - b);
  return told('revision', [translate('revision {0}', revisions.join(', '))]);
}

/** A pod's containers, each with its image unless a lesson hides that. */
export function containerTextsOf({ kind, namespace, items }: Box, { hiddenFacts, quiet }: Wording): readonly string[] {
  const containers = (kind === 'Pod' && items[0]?.pod?.containers) || [];
  const hidesImage = isFactHidden('image', namespace, hiddenFacts, quiet);
  return containers.map(({ name, image }) => (hidesImage ? name : `${name} (${image})`));
}

/** The fact below a box's name, unless a lesson hides it or labels take its place. */
export function shownDetailOf({ namespace, labels, items: [item] }: Box, { hiddenFacts, quiet }: Wording): string {
  const isHidden = item?.detailFact !== undefined && isFactHidden(item.detailFact, namespace, hiddenFacts, quiet);
  return isHidden || labels !== undefined ? '' : (item?.detail ?? '');
}

/** The rules of a role, unless they could show the mistake of an exercise. */
export const shownPermissionsOf = (
  { namespace = '', items: [item] }: Box,
  { quiet }: Wording,
): ObjectItem['permissions'] => (quiet?.includes(namespace) ? undefined : item?.permissions);

/** `pods: get, list` for each rule of a role. */
export function ruleTextsOf(box: Box, wording: Wording): readonly string[] {
  const { rules = [], count = 0 } = shownPermissionsOf(box, wording) ?? {};
  const texts = rules.map(({ resources, verbs }) => `${resources}: ${verbs.join(', ')}`);
  return count > rules.length ? [...texts, translate('{0} rules in all', count)] : texts;
}

function labelTextsOf({ kind, labels, isSelected }: Box): readonly string[] {
  if (labels === undefined) return [];
  const texts = labels.map(({ text, isMatched }) => {
    if (kind === 'Pod')
      return isMatched ? translate('label {0} matches a selector', text) : translate('label {0}', text);
    return isMatched ? translate('selector {0} matches pods', text) : translate('selector {0}', text);
  });
  return [
    ...(isSelected ? [translate('selected by -l')] : []),
    ...(texts.length === 0 ? [translate('no labels')] : texts),
  ];
}

/** A box in one line, for those who don't see it. */
export function summaryOf(box: Box, wording: Wording): string {
  const [item] = box.items;
  const containers = containerTextsOf(box, wording);
  const facts = [
    stateOfBox(box, wording).text,
    containers.length === 0 && shownDetailOf(box, wording),
    ...(item?.ports ?? []).map((port) => translate('port {0}', port)),
    nearText(box),
    ...labelTextsOf(box),
    ...ruleTextsOf(box, wording),
    ...containers.map((text) => `${translate('container')} ${text}`),
    ...contentsOf(box, wording),
  ];
  return [titleOf(box), ...facts.filter(Boolean)].join(', ');
}

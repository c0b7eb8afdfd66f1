import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { type Box, isKind, isWorkload, type Line } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { type BoxButton, type BoxContent, withImage } from '../box/box-content.ts';
import { WatchedEvents } from '../box/workload-events.tsx';
import { lookWord } from '../state-words.ts';
import type { DiagramSource } from './source.ts';
import {
  shownPortsOf,
  containerTextsOf,
  contentsOf,
  nearText,
  proofOf,
  ruleTextsOf,
  sentenceOf,
  shownDetailOf,
  stateOfBox,
  stateText,
  titleOf,
} from './words.ts';

interface DetailsProps {
  readonly box: Box;
  /** Those that begin or end at the box. */
  readonly lines: readonly Line[];
  readonly source: DiagramSource;
  toggleStack(key: string): void;
  close(): void;
}

/** Below the picture: what the chosen box is or why it is broken, and what the user can do. */
export function Details({ box, lines, source, toggleStack, close }: DetailsProps): JSX.Element {
  const broken = box.items.length === 0 ? lines.find(({ state }) => state === 'broken') : undefined;
  const why = box.isGone ? undefined : source.whyOf(broken?.holder ?? box);
  const actions = source.actionsOf(broken?.holder ?? box);
  const workload = box.form === 'object' && !box.isGone ? box.items.find(isWorkload) : undefined;
  const words = why ?? {
    ...(broken === undefined ? about(box, lines, source) : aboutBroken(box, broken)),
    ...actions,
  };
  const content = withImage(words, workload);
  const { stackKey } = box;
  const fold = box.form === 'stack' ? translate('Show each one') : translate('Fold into one box');
  const taken = new Set([...content.buttons, ...content.links].map(({ text }) => text));
  const hasLesson = content.links.some(({ isLesson }) => isLesson);
  const links = [
    ...content.links,
    ...[...actions.buttons, ...actions.links].filter(
      ({ text, changes, isLesson }) => !changes && !taken.has(text) && !(isLesson && hasLesson),
    ),
    ...(stackKey === undefined ? [] : [{ text: fold, run: () => toggleStack(stackKey) }]),
  ];
  useEffect(() => why?.shown?.(), [box.key, why?.bold]);
  const Action = (button: BoxButton, look: string): JSX.Element => (
    <button
      key={button.text}
      type="button"
      class={look}
      disabled={button.changes === true && !source.canChange}
      aria-busy={button.isRunning}
      onClick={() => button.isRunning || button.run()}
    >
      {button.isRunning && <i class="running" />}
      {button.text}
    </button>
  );
  return (
    <section class={`ob-details box ${content.tone}`} aria-label={titleOf(box)} aria-live="polite">
      <div>
        <p>
          <b>{content.bold}</b> {content.text}
        </p>
        {content.proofs.map(({ label, parts }) => (
          <div key={label} class="proof">
            <span>{label}</span>
            <code>{parts.map(({ text, isWrong }, at) => (isWrong ? <mark key={at}>{text}</mark> : text))}</code>
          </div>
        ))}
        {content.facts?.map((fact, at) => (
          <div key={at} class="fact">
            {fact}
          </div>
        ))}
      </div>
      <div class="actions">
        {content.buttons.map((each, at) =>
          Action(each, content.hasMain && at === 0 ? 'action primary' : 'action secondary'),
        )}
        {links.map((each) => Action(each, 'link'))}
      </div>
      {workload && source.events && <WatchedEvents watch={source.events} item={workload} />}
      <button type="button" class="ob-close" title={translate('Close')} aria-label={translate('Close')} onClick={close}>
        ✕
      </button>
    </section>
  );
}

type Words = Omit<BoxContent, 'buttons' | 'links'>;

const code = (label: string, text: string): BoxContent['proofs'] => (text === '' ? [] : [{ label, parts: [{ text }] }]);

function about(box: Box, lines: readonly Line[], source: DiagramSource): Words {
  const [item] = box.items;
  const isPod = box.kind === 'Pod';
  const owner = lines.find(({ relation, to }) => relation === 'owns' && to === box);
  const counts = [...(box.counts ?? [])].map(([state, count]) => `${lookWord(state)} ${count}`);
  const facts = [
    ...(counts.length > 0 ? counts : [stateText(stateOfBox(box, source))]),
    box.form === 'object' && (isPod ? isKind(item, 'Pod') && item.node : shownDetailOf(box)),
  ];
  const labels = Object.entries((isPod && item?.labels) || {}).filter(
    ([key]) => box.labels !== undefined || !/(hash|controller-uid)$/.test(key),
  );
  return {
    tone: 'calm',
    hasMain: false,
    bold: titleOf(box),
    text: [facts.filter(Boolean).join(' · '), owner && `— ${sentenceOf(owner)}`].filter(Boolean).join(' '),
    proofs: [
      ...code(translate('Ports'), [...shownPortsOf(box), ...(item?.address ? contentsOf(box) : [])].join(', ')),
      ...code(translate('Labels'), labels.map((label) => label.join('=')).join('  ')),
      ...code(translate('Containers'), containerTextsOf(box).join('  ')),
      ...code('selector', isPod ? '' : (box.labels ?? []).map(({ text }) => text).join(',')),
      ...code('rules', ruleTextsOf(box).join('\n')),
      ...code('data', item?.details?.values ? contentsOf(box).join('\n') : ''),
    ],
  };
}

function aboutBroken(box: Box, line: Line): Words {
  const proof = proofOf(line);
  const near = nearText(box);
  return {
    tone: 'error',
    hasMain: false,
    bold: sentenceOf(line),
    text: near === undefined ? '' : `(${near})`,
    proofs: proof === undefined ? [] : code(proof.label, proof.code),
  };
}

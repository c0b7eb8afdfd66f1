import type { ComponentChild } from 'preact';
import { say, translate } from '../shared/translate.ts';
import type { Span } from './spans.ts';
import { describeLosses, type TimeLine } from './time-line.ts';
import { sayCounts, sayPhase } from './words.ts';

interface Entry extends Span {
  readonly subject: string;
  readonly text: string;
  readonly fails?: boolean;
}

/** The picture as a table, in the order of time. */
export function TextForm({ line }: { readonly line: TimeLine }): ComponentChild {
  const seconds = (ms: number): string => (ms / 1000).toFixed(1);
  const sayTime = ({ startMs, endMs }: Span): string =>
    translate('{0} s', [...new Set([startMs, endMs].map(seconds))].join('–'));
  return (
    <table class="text-table">
      <thead>
        <tr>
          <th scope="col">{translate('Time')}</th>
          <th scope="col">{translate('Pod or address')}</th>
          <th scope="col">{translate('What happens')}</th>
        </tr>
      </thead>
      <tbody>
        {entriesOf(line).map((entry, index) => (
          <tr key={index} class={entry.fails ? 'fails' : undefined}>
            <td class="unbroken">{sayTime(entry)}</td>
            <td class="subject">{entry.subject}</td>
            <td>{entry.text}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function entriesOf({ durationMs, actions, targets, pods }: TimeLine): readonly Entry[] {
  const totals = targets.map((row) => ({ startMs: 0, endMs: durationMs, subject: row.url, text: sayCounts([row]) }));
  const ofTrial = actions.map(({ atMs, title }) => ({ startMs: atMs, endMs: atMs, subject: '', text: say(title) }));
  const ofPods = pods.flatMap(({ pod, phases, marks }) => {
    const subject = pod.node === undefined ? pod.name : `${pod.name} (${pod.node})`;
    return [
      ...phases.map(({ phase, ...span }) => ({ ...span, subject, text: sayPhase(phase) })),
      ...marks.flatMap(({ spans, text, isExpected }) =>
        spans.map((span) => ({ ...span, subject, text: say(text), fails: !isExpected })),
      ),
    ];
  });
  const ofLosses = targets.flatMap(({ url, losses }) =>
    losses.flatMap(({ sort, isExpected, sentMs, spans }) =>
      spans.map((span) => {
        const { length } = sentMs.filter((ms) => ms >= span.startMs && ms <= span.endMs);
        return { ...span, subject: url, text: say(describeLosses(sort, length)), fails: !isExpected };
      }),
    ),
  );
  return [...totals, ...[...ofTrial, ...ofPods, ...ofLosses].toSorted((a, b) => a.startMs - b.startMs)];
}

import type { ComponentChild } from 'preact';
import { useState } from 'preact/hooks';
import { isSameObject, type PodRecord, type ScenarioView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { Picture } from './picture.tsx';
import { TextForm } from './text-form.tsx';
import type { PodRow, TargetRow, TimeLine } from './time-line.ts';

/** With more lines of requests, pods and marks, the picture would not fit a small window. */
const linesMax = 11;
/** What is left of such a picture. */
const podsMax = 5;
const markedPodsMax = 2;
/** The axis of a running scenario grows in such steps, so that the picture stands still in between. */
const axisStepMs = 10_000;

/** A time line as a picture or as text. Of many rows, it first shows those that tell most. */
export function Figure({
  scenario,
  line,
}: {
  readonly scenario: ScenarioView;
  readonly line: TimeLine;
}): ComponentChild {
  const [isText, setText] = useState(false);
  const [isWhole, setWhole] = useState(false);
  const { durationMs, targets, pods } = line;
  const few = fewRows(line, scenario);
  const isCut = few.targets.length < targets.length || few.pods.length < pods.length;
  const isRunning = scenario.state === 'running';
  const endMs = isRunning ? (Math.floor(durationMs / axisStepMs) + 1) * axisStepMs : Math.max(1, durationMs);

  return (
    <div class="figure">
      <div class="switches">
        <button type="button" class="link" onClick={() => setText(!isText)}>
          {isText ? translate('Show as picture') : translate('Show as text')}
        </button>
        {isCut && !isText && (
          <button type="button" class="link" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
            {isWhole
              ? translate('Show fewer rows')
              : translate('Show {0} more rows', targets.length + pods.length - few.targets.length - few.pods.length)}
          </button>
        )}
      </div>
      {isText ? (
        <TextForm line={line} />
      ) : (
        <Picture line={isWhole ? line : few} endMs={endMs} showsNodes={scenario.key.kind === 'drain'} />
      )}
    </div>
  );
}

/** Leaves the rows that the first finding is about. Some are for pods without marks, which the others replace or call. */
function fewRows(line: TimeLine, { key, findings }: ScenarioView): TimeLine {
  const { targets, pods } = line;
  const markCount = pods.flatMap(({ marks }) => marks).length;
  if (3 * targets.length + pods.length + markCount <= linesMax) return line;

  const subject = findings[0]?.weakness.workload ?? (key.kind === 'drain' ? undefined : key.workload);
  const isSubject = (workload: PodRecord['workload']): boolean =>
    subject !== undefined && isSameObject(workload, subject);
  const targetMerits = ({ losses, workloads }: TargetRow) => [
    losses.some(fails),
    losses.length > 0,
    workloads.some(isSubject),
  ];
  const podMerits = ({ marks, pod }: PodRow) => [
    marks.some(fails),
    isSubject(pod.workload),
    pod.events.some(({ atMs }) => atMs > 0),
  ];
  const marked = firstBy(
    pods.filter(({ marks }) => marks.length > 0),
    podMerits,
    markedPodsMax,
  );
  const others = firstBy(
    pods.filter(({ marks }) => marks.length === 0),
    podMerits,
    podsMax - marked.length,
  );
  return {
    ...line,
    targets: firstBy(targets, targetMerits, 1),
    pods: pods.filter((row) => marked.includes(row) || others.includes(row)),
  };
}

const fails = ({ isExpected }: { readonly isExpected: boolean }): boolean => !isExpected;

/** The rows that tell most. Of a row's merits, each outweighs all that follow it. */
function firstBy<Row>(rows: readonly Row[], meritsOf: (row: Row) => readonly boolean[], count: number): readonly Row[] {
  const weightOf = (row: Row): number => meritsOf(row).reduce((sum, has) => 2 * sum + Number(has), 0);
  return rows.toSorted((a, b) => weightOf(b) - weightOf(a)).slice(0, count);
}

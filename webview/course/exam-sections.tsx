/** The mock exam on the page *Practise*: before, while and after it runs. */
import { Fragment, type JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ExamView, PracticeView, ScoredTask, ScoreView } from '../../src/editor/protocol/index.ts';
import { Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import type { Post } from './pages.ts';
import { SendButton } from './send-button.tsx';

interface Posting {
  readonly post: Post;
}

/** The buttons that start an exam. */
export const ExamOffer = ({ sizes, post }: Posting & { readonly sizes: PracticeView['examSizes'] }): JSX.Element => (
  <section>
    <h2 id="mock-exam" tabIndex={-1}>
      {translate('Mock exam')}
      <span class="muted">{translate('Tasks of all lessons, against the clock and without hints.')}</span>
    </h2>
    {(
      [
        ['full', 'short'],
        ['cka', 'ckaShort'],
      ] as const
    ).map((row) => (
      <div key={row[0]} class="row">
        {row.map((size) => (
          <SendButton key={size} post={post} message={{ type: 'startExam', size }}>
            {sizes[size].curriculum}:{' '}
            {translate('{0} tasks in {1} minutes', sizes[size].taskCount, sizes[size].minutes)}
          </SendButton>
        ))}
      </div>
    ))}
    <CkaLimits />
    <p class="muted">{translate('Not affiliated with the CNCF or the Linux Foundation.')}</p>
  </section>
);

const CkaLimits = (): JSX.Element => (
  <p class="muted">
    {translate(
      'The mock CKA leaves out installing and upgrading a cluster, highly available control planes, operators, and CNI, CSI and CRI plugins.',
    )}
  </p>
);

/** While an exam runs, the page has nothing else. */
export const RunningExam = ({
  exam: { minutesLeft, tasks },
  post,
}: Posting & { readonly exam: ExamView }): JSX.Element => (
  <section>
    <h2 id="mock-exam" tabIndex={-1}>
      {translate('Mock exam: {0} min left', minutesLeft)}
    </h2>
    <p>{translate('Tasks that are not solved: {0}', tasks.filter(({ isSolved }) => !isSolved).length)}</p>
    <div class="row">
      <SendButton post={post} look="button primary" message={{ type: 'resumeExam' }}>
        {translate('Back to the exam')}
      </SendButton>
      <SendButton post={post} message={{ type: 'endExam' }}>
        {translate('End the exam')}
      </SendButton>
    </div>
  </section>
);

interface ScoreProps extends Posting {
  readonly score: ScoreView;
  readonly earlier: readonly string[];
}

/** The latest exam by domain. When it has just ended, it takes the focus. */
export function Score({ score, earlier, post }: ScoreProps): JSX.Element {
  const { percent, targetPercent, code, time, domains, isNew } = score;
  const isReached = percent >= targetPercent;
  const total = (count: 'solvedCount' | 'taskCount') => domains.reduce((sum, domain) => sum + domain[count], 0);
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    if (!isNew) return;
    // The page is turned after this.
    const frame = requestAnimationFrame(() => heading.current?.focus());
    return () => cancelAnimationFrame(frame);
  }, [isNew, time]);
  return (
    <section class="score">
      <div class={isReached ? 'verdict good' : 'verdict bad'}>
        <span class="sign" aria-hidden="true">
          {isReached ? '✓' : '✗'}
        </span>
        <div>
          <h2 ref={heading} tabIndex={-1} aria-describedby="verdict">
            {translate('Score of the mock exam: {0}%', percent)}
            <span class="muted">{code === undefined ? time : `${time} · ${code}`}</span>
          </h2>
          <p id="verdict">
            {translate('You solved {0} of {1} tasks.', total('solvedCount'), total('taskCount'))}{' '}
            {isReached
              ? translate('That reaches the target of {0}%.', targetPercent)
              : translate('That is below the target of {0}%.', targetPercent)}
          </p>
          {isNew && <NextAction score={score} post={post} />}
        </div>
      </div>
      {domains.map(({ name, weight, solvedCount, taskCount, tasks }) => (
        <Fragment key={name}>
          <h3>
            {name}
            <span class="muted">{translate('weight {0}%', weight)}</span>
            <span>{`${solvedCount} / ${taskCount}`}</span>
          </h3>
          {tasks.map((task) => (
            <Solution key={task.code} task={task} post={post} />
          ))}
        </Fragment>
      ))}
      {score.isCka && <CkaLimits />}
      {earlier.length > 0 && <p class="muted">{translate('Earlier exams: {0}', earlier.join(' · '))}</p>}
    </section>
  );
}

/** An exam with a code was set by somebody who waits for the result. */
function NextAction({ score, post }: Omit<ScoreProps, 'earlier'>): JSX.Element {
  const missed = score.domains.flatMap(({ tasks }) => tasks).find(({ isSolved }) => !isSolved);
  const button = (message: Parameters<Post>[0], label: string) => (
    <SendButton post={post} look="button primary" message={message}>
      {label}
    </SendButton>
  );
  if (score.code !== undefined) return button({ type: 'exportForTeacher' }, translate('Export for your teacher…'));
  if (missed === undefined) return button({ type: 'newPuzzle', level: 3 }, translate('Go on with a hard puzzle'));
  return button({ type: 'openCode', code: missed.code }, translate('Try again with hints · {0}', missed.title));
}

const Solution = ({ task, post }: Posting & { readonly task: ScoredTask }) => (
  <details>
    <summary>
      <span class={task.isSolved ? 'sign good' : 'sign bad'} aria-hidden="true">
        {task.isSolved ? '✓ ' : '✗ '}
      </span>
      {task.title} <span class="muted">{task.isSolved ? translate('solved') : translate('not solved')}</span>
    </summary>
    <div>
      <Markdown text={task.text} />
      <h4>{translate('The explanation')}</h4>
      <Markdown text={task.solution} />
      <div class="row">
        <SendButton post={post} message={{ type: 'openCode', code: task.code }}>
          {translate('Try again')}
        </SendButton>
        {task.lessons.map(({ id, title, step }) => (
          <SendButton key={id} post={post} look="link" message={{ type: 'readLesson', lessonId: id, step }}>
            {translate('The lesson that explains it · {0}', title)}
          </SendButton>
        ))}
      </div>
    </div>
  </details>
);

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Assignment, PracticeView } from '../../src/editor/protocol/index.ts';
import { labelReviews } from '../shared/next-labels.ts';
import { translate } from '../shared/translate.ts';
import { AssignmentSection } from './assignment-section.tsx';
import { ExamOffer, RunningExam, Score } from './exam-sections.tsx';
import type { Post } from './pages.ts';
import { SendButton } from './send-button.tsx';

interface Props {
  readonly view: PracticeView;
  readonly post: Post;
}

interface PageProps {
  /** Undefined while the catalog is read. */
  readonly view: PracticeView | undefined;
  readonly assignment: Assignment | undefined;
  readonly codeProblem: string | undefined;
  readonly hasLinks?: boolean | undefined;
  readonly post: Post;
}

/** The page *Practise*: what waits, new puzzles and tasks, a code, and the mock exam. */
export function PracticePage({ view, codeProblem, assignment, hasLinks, post }: PageProps): JSX.Element {
  if (view === undefined) return <p class="muted">{translate('Loading')}</p>;
  if (view.exam !== undefined) return <RunningExam exam={view.exam} post={post} />;
  const score = view.score && <Score score={view.score} earlier={view.earlierScores} post={post} />;
  return (
    <>
      {view.score?.isNew && score}
      <Waiting view={view} post={post} />
      <Coverage view={view} post={post} />
      <Puzzles view={view} post={post} />
      <Tasks view={view} post={post} />
      <CodeField problem={codeProblem} post={post} />
      <ExamOffer sizes={view.examSizes} post={post} />
      {!view.score?.isNew && score}
      <AssignmentSection assignment={assignment} sizes={view.examSizes} hasLinks={hasLinks} post={post} />
    </>
  );
}

function Waiting({ view: { open, dueCount, nextDue, score }, post }: Props): JSX.Element | null {
  if (open === undefined && dueCount === 0 && nextDue === undefined) return null;
  return (
    <section class="row">
      {open && (
        <SendButton post={post} look="button primary" message={{ type: 'openCode', code: open.code }}>
          {translate('Go on with · {0}', open.title)}
        </SendButton>
      )}
      {dueCount > 0 ? (
        <SendButton post={post} look={open || score?.isNew ? 'button' : 'button primary'} message={{ type: 'review' }}>
          {labelReviews(dueCount)}
        </SendButton>
      ) : (
        nextDue && <span class="muted">{translate('Next review: {0}', nextDue)}</span>
      )}
    </section>
  );
}

function Coverage({ view: { includesAll, unlock, faults, tasks }, post }: Props): JSX.Element | null {
  if (!includesAll && unlock === undefined) return null;
  return (
    <section class="callout">
      {unlock && (
        <p>
          {faults.count + tasks.count === 0
            ? translate('Exercises come from the lessons that you finish. The first ones come with:')
            : translate('You get what your finished lessons cover. More comes with:')}{' '}
          <SendButton post={post} look="link" message={{ type: 'openLesson', lessonId: unlock.id }}>
            {unlock.title}
          </SendButton>
        </p>
      )}
      <p>
        <label>
          <input
            type="checkbox"
            checked={includesAll}
            onChange={({ currentTarget }) => post({ type: 'includeAll', isOn: currentTarget.checked })}
          />
          {translate('Include everything, even from lessons I have not finished')}
        </label>
      </p>
    </section>
  );
}

const Puzzles = ({ view: { faults }, post }: Props) => (
  <section>
    <h2>
      {translate('New puzzle')}
      <span class="muted">
        {translate('An app is broken, and you find out why. Faults: {0} of {1}', faults.count, faults.total)}
      </span>
    </h2>
    <div class="row">
      {[translate('One fault'), translate('Two faults'), translate('One fault hides another')].map((name, index) => (
        <SendButton key={index} post={post} message={{ type: 'newPuzzle', level: index + 1 }}>
          {name}
        </SendButton>
      ))}
      <SendButton post={post} message={{ type: 'newTask', domain: 'cka-nodes' }}>
        {translate('A broken node or component')}
      </SendButton>
    </div>
  </section>
);

function Tasks({ view: { tasks, domains }, post }: Props): JSX.Element {
  const [domain, setDomain] = useState('');
  return (
    <section>
      <h2>
        {translate('New task')}
        <span class="muted">
          {translate('Make something, or find something out. Tasks: {0} of {1}', tasks.count, tasks.total)}
        </span>
      </h2>
      <div class="row">
        <select
          aria-label={translate('Domain')}
          value={domain}
          onChange={(event) => setDomain(event.currentTarget.value)}
        >
          <option value="">{translate('Any domain')}</option>
          {domains.map(({ id, name, count }) => (
            <option key={id} value={id}>{`${name} (${count})`}</option>
          ))}
        </select>
        <SendButton post={post} message={{ type: 'newTask', domain: domain || undefined }}>
          {translate('Start a task')}
        </SendButton>
      </div>
    </section>
  );
}

function CodeField({ problem, post }: { readonly problem: string | undefined; readonly post: Post }): JSX.Element {
  const [code, setCode] = useState('');
  const [sent, setSent] = useState<string>();
  const shown = sent === code ? problem : undefined;
  // A webview's sandbox may forbid forms.
  const submit = () => {
    setSent(code);
    post({ type: 'openCode', code });
  };
  return (
    <section>
      <h2>
        {translate('Code')}
        <span class="muted">{translate('The same code gives everybody the same puzzle, task or exam.')}</span>
      </h2>
      <div class="row">
        <input
          type="text"
          value={code}
          maxLength={100}
          spellcheck={false}
          placeholder="XXXX-XXXX"
          aria-label={translate('Code of a puzzle, a task or an exam')}
          aria-invalid={shown !== undefined}
          aria-describedby="code-problem"
          onKeyDown={({ key, isComposing }) => key === 'Enter' && !isComposing && submit()}
          onInput={({ currentTarget }) => setCode(currentTarget.value)}
        />
        <button type="button" class="button" onClick={submit}>
          {translate('Open the code')}
        </button>
      </div>
      <div id="code-problem" class="error" role="alert">
        {shown}
      </div>
    </section>
  );
}

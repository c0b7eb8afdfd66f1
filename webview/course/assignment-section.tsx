import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Assignment, PracticeView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import type { Post } from './pages.ts';
import { SendButton } from './send-button.tsx';

interface Props {
  readonly assignment: Assignment | undefined;
  readonly sizes: PracticeView['examSizes'];
  readonly hasLinks: boolean | undefined;
  readonly post: Post;
}

/** The buttons that open the list of tasks, and the code of what was picked. A new code comes into sight. */
export function AssignmentSection({ assignment, sizes, hasLinks, post }: Props): JSX.Element {
  const result = useRef<HTMLDivElement>(null);
  const knownCode = useRef(assignment?.code);
  useLayoutEffect(() => {
    if (assignment?.code !== knownCode.current) result.current?.scrollIntoView({ block: 'nearest' });
  }, [assignment?.code]);
  return (
    <section>
      <h2>
        {translate('For teachers')}
        <span class="muted">{translate('Make one code for a task or a whole exam.')}</span>
      </h2>
      <div class="row">
        {[0, sizes.short.taskCount, sizes.full.taskCount].map((drawCount) => (
          <SendButton key={drawCount} post={post} message={{ type: 'pickTasks', drawCount }}>
            {drawCount === 0 ? translate('Pick tasks…') : translate('Draw {0} tasks…', drawCount)}
          </SendButton>
        ))}
      </div>
      <div ref={result} role="status">
        {assignment && (
          <div class="callout assignment">
            <div class="row">
              <code>{assignment.code}</code>
              <SendButton post={post} message={{ type: 'copyCode', code: assignment.code }}>
                {translate('Copy the code')}
              </SendButton>
              {hasLinks && (
                <SendButton post={post} message={{ type: 'copyLink', code: assignment.code }}>
                  {translate('Copy the link')}
                </SendButton>
              )}
              <SendButton post={post} message={{ type: 'openCode', code: assignment.code }}>
                {translate('Try it yourself')}
              </SendButton>
            </div>
            {assignment.minutes && (
              <strong>{translate('{0} tasks in {1} minutes', assignment.titles.length, assignment.minutes)}</strong>
            )}
            <p>{assignment.titles.join(' · ')}</p>
          </div>
        )}
      </div>
    </section>
  );
}

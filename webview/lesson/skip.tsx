import type { JSX } from 'preact';
import type { LessonView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { PostButton } from './post.tsx';

/** Offers to skip an optional step, together with the optional steps right after it. */
export function Skip({ lesson: { steps, step, wayOut } }: { readonly lesson: LessonView }): JSX.Element | null {
  const current = steps.findIndex(({ id }) => id === step.id);
  const count = steps.slice(current).findIndex(({ isOptional }) => !isOptional);
  if (count < 1 || (step.isDone && step.type !== 'read')) return null;
  return (
    <div class="skip">
      <span class="muted">
        {step.isHalfway && wayOut === 'replay'
          ? translate('If unfinished work gets in the way later, press “Retry this step” there.')
          : translate('You can finish the lesson without this.')}
      </span>
      <PostButton name="skip" message={{ type: 'skip' }}>
        {count === 1 ? translate('Skip this step') : translate('Skip {0} optional steps', count)}
      </PostButton>
    </div>
  );
}

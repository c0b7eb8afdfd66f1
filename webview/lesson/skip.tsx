import type { JSX } from 'preact';
import type { LessonView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { PostButton } from './post.tsx';

/** Offers to skip an optional step, together with the optional steps right after it. */
export function Skip({ lesson: { steps, step } }: { readonly lesson: LessonView }): JSX.Element | null {
  const current = steps.findIndex(({ id }) => id === step.id);
  const count = steps.slice(current).findIndex(({ isOptional }) => !isOptional);
  if (count < 1 || (step.isDone && step.type !== 'read')) return null;
  return (
    <PostButton
      name="skip"
      label={count === 1 ? translate('Skip') : translate('Skip {0} steps', count)}
      message={{ type: 'skip' }}
    >
      {translate('Skip')}
    </PostButton>
  );
}

import type { JSX } from 'preact';
import type { LessonView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { usePost } from './post.tsx';

/** At the first step, a button for each variant of the lesson. They are no radio buttons, because each opens another page. */
export function VariantChoice({ lesson }: { readonly lesson: LessonView }): JSX.Element | null {
  const post = usePost();
  const { variants = [], steps, step } = lesson;
  if (variants.length === 0 || step.id !== steps[0]?.id) return null;
  return (
    <nav class="variant-choice" aria-labelledby="variant-label">
      <span id="variant-label">{translate('Take this lesson with')}</span>
      {variants.map(({ id, name, missingNeeds }) => (
        <button
          key={id}
          type="button"
          aria-pressed={id === lesson.id}
          onClick={() => id !== lesson.id && post({ type: missingNeeds ? 'readLesson' : 'openLesson', lessonId: id })}
          title={missingNeeds}
        >
          {missingNeeds ? `${name} · ${translate('desktop only')}` : name}
        </button>
      ))}
      <span class="muted">
        {variants.some(({ missingNeeds }) => missingNeeds)
          ? translate('You can read the other version here, or take it with Drydock on the desktop.')
          : translate('Either one counts.')}
      </span>
    </nav>
  );
}

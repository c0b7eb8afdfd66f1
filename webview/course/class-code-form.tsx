import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { ClassView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import type { Post } from './pages.ts';

/** The box for the code of an exercise or an exam. An empty box removes the code's column. */
export function ClassCodeForm({ view, post }: { readonly view: ClassView; readonly post: Post }): JSX.Element {
  const box = useRef<HTMLInputElement>(null);
  const submit = (event: Event) => {
    event.preventDefault();
    post({ type: 'showClassCode', code: box.current?.value ?? '' });
  };
  return (
    <form onSubmit={submit}>
      <input
        ref={box}
        type="text"
        defaultValue={view.code?.text}
        placeholder={translate('Code of an exercise or an exam')}
        aria-label={translate('Code of an exercise or an exam')}
        aria-invalid={view.codeProblem !== undefined}
        aria-describedby="class-code-status"
        autocomplete="off"
        spellcheck={false}
      />
      <button type="submit" class="button">
        {translate('Who has solved it?')}
      </button>
    </form>
  );
}

/** How many have solved the entered code, or why it was refused. A screen reader announces it. */
export function ClassCodeStatus({ view: { code, codeProblem, pupils } }: { readonly view: ClassView }): JSX.Element {
  const solvedCount = pupils.filter(({ codeResult }) => codeResult?.state === 'solved').length;
  const summary = code && [translate('Solved by {0} of {1} pupils', solvedCount, pupils.length), ...code.titles];
  return (
    <p id="class-code-status" role="status" class={codeProblem === undefined ? undefined : 'error'}>
      {codeProblem ?? summary?.join(' · ')}
    </p>
  );
}

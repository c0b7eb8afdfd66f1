import type { JSX } from 'preact';
import type { StoredLabsView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import type { Post } from './pages.ts';
import { SendButton } from './send-button.tsx';

const bytesPerMegabyte = 1_000_000;

/** How much room the labs of lessons and exercises take, and the button that deletes the finished ones. */
export function StoredLabs({ view, post }: { readonly view: StoredLabsView; readonly post: Post }): JSX.Element | null {
  const { count, bytes, finishedCount, exerciseCodes } = view;
  if (count === 0) return null;
  const megabytes = Math.max(0.1, bytes / bytesPerMegabyte).toFixed(1);
  return (
    <>
      <div class="row">
        <span>{translate('Labs of lessons and exercises on this computer: {0} · {1} MB', count, megabytes)}</span>
        {finishedCount > 0 && (
          <SendButton message={{ type: 'deleteLabs' }} post={post}>
            {translate('Delete the finished ones ({0})…', finishedCount)}
          </SendButton>
        )}
      </div>
      {exerciseCodes.length > 0 && (
        <div class="row">
          <span class="muted">{translate('Earlier exercises that still have their lab:')}</span>
          {exerciseCodes.map((code) => (
            <SendButton key={code} look="link" message={{ type: 'openCode', code }} post={post}>
              {code}
            </SendButton>
          ))}
        </div>
      )}
    </>
  );
}

import type { App, FailingCall } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import type { Scene } from '../scene.ts';

/** The calls to an app that fail now. */
export const failuresOf = ({ id }: App, { failing }: Scene): readonly FailingCall[] => failing.get(id) ?? [];

/** How some calls fail: `✕ calls refused`, or '' if there are none. */
export const failureText = (calls: readonly FailingCall[]): string =>
  calls.length === 0 ? '' : `✕ ${failureWords(calls)}`;

/** The same without the cross. */
export function failureWords(calls: readonly FailingCall[]): string {
  const words: Readonly<Record<FailingCall['failure'], string>> = {
    Refused: translate('calls refused'),
    Dropped: translate('calls unanswered'),
    ServerError: translate('HTTP 5xx errors'),
  };
  return [...new Set(calls.map(({ failure }) => words[failure]))].join(', ');
}

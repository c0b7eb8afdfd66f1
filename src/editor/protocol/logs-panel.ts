import { type LogEntry, type MessageOf, parseMessage, parseOptionalText } from '../../formats/messages/index.ts';
import { fromEveryPanel, type PanelInit } from './panel.ts';

export { labelOfLog, type LogEntry, logSigns, type LogSource } from '../../formats/messages/index.ts';

/** Whose lines are shown. Without a pod: those of all. */
export interface LogScope {
  readonly pod?: string | undefined;
  readonly container?: string | undefined;
}

/** Extension → logs panel. The page answers each `entries` with `taken`, and gets no more before that. */
export type LogsHostMessage =
  | Pick<PanelInit, 'type' | 'language' | 'strings'>
  | { readonly type: 'entries'; readonly entries: readonly LogEntry[] }
  | { readonly type: 'scope'; readonly scope: LogScope };

const fromPanel = {
  ...fromEveryPanel,
  taken: {},
  /** The user has chosen a pod, or all. */
  scope: { pod: parseOptionalText, container: parseOptionalText },
};

/** Logs panel → extension. */
export type LogsPanelMessage = MessageOf<typeof fromPanel>;

/** Checks a message from the logs panel. Throws ProtocolError. */
export const parseLogsPanelMessage = (message: unknown): LogsPanelMessage => parseMessage(fromPanel, message);

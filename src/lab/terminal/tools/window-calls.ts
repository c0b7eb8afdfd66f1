import type { WindowAction, WindowOutcome } from '../../../formats/messages/index.ts';
import type { ForeignRequest } from '../../../tools/shared/index.ts';

/** A tool's thread asks for an action of VS Code. It waits for the reply before it asks again. */
export interface WindowCall {
  readonly type: 'window';
  readonly action: WindowAction;
}

/** The reply to a WindowCall. */
export interface WindowReply {
  readonly type: 'window';
  readonly outcome: WindowOutcome;
}

/** Comes before the start of each tool in a guarded terminal. */
export interface GuardStart {
  readonly type: 'authorities';
  readonly authorities: readonly string[];
}

/** A tool's thread asks if it may send a request to another cluster. */
export interface GuardCall {
  readonly type: 'guard';
  readonly id: number;
  readonly request: ForeignRequest;
}

/** The reply to a GuardCall. */
export interface GuardReply {
  readonly type: 'guard';
  readonly id: number;
  readonly refusal: string | undefined;
}

import { type Leadership, type State, send } from './state.ts';

/*
 * How a leader hands over. It takes no more proposals, waits until the chosen follower has its whole log, and then
 * tells it to start an election. Ongaro's dissertation: §3.10.
 */

/** Returns false if the other member is no voter. */
export function startTransfer(state: State, leadership: Leadership, to: string): boolean {
  if (!state.log.membership.voters.includes(to)) return false;
  leadership.transfer = to === state.id ? undefined : { to, ticksLeft: state.settings.electionTicks };
  continueTransfer(state, leadership, to);
  return true;
}

/** Call it when a follower has answered. */
export function continueTransfer(state: State, { transfer, followers }: Leadership, from: string): void {
  if (transfer?.to === from && followers.get(from)?.matchIndex === state.log.lastIndex)
    send(state, from, { type: 'timeout-now' });
}

/** Gives up after an election timeout, and goes on leading. */
export function tickTransfer(leadership: Leadership): void {
  if (leadership.transfer !== undefined && --leadership.transfer.ticksLeft <= 0) leadership.transfer = undefined;
}

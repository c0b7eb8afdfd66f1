import {
  type GraphHostMessage,
  type GraphPanelMessage,
  type GraphView,
  mainChangeOf,
} from '../../src/editor/protocol/index.ts';
import type { GraphState } from './state.ts';

/** So many of the latest changes are kept. That covers each object of a large file. */
const changesMax = 500;

/** What a lesson can do with the panel. */
export interface LessonStage {
  post(message: GraphPanelMessage): void;
  /** Opens a tab with the cluster as it is now, and nothing over it. */
  open(view: GraphView): void;
}

/**
 * Opens the tab of a lesson's step when the step begins, and asks for the packet or the request that the step shows.
 * Call it with every message from the extension, after `state` has received that message.
 */
export function followLesson(state: GraphState, message: GraphHostMessage, { post, open }: LessonStage): void {
  const { lab, lesson } = state;
  const { tab, packet } = state.step.point;
  const follow = (): void => {
    if (tab?.view !== 'request' || lab.latestChange === 0) return;
    lab.toldChange = lab.latestChange;
    post({ type: 'follow', revision: String(lab.latestChange) });
  };

  if (message.type === 'point') {
    const isNewTurn = tab?.turn !== lesson.turn;
    lesson.turn = tab?.turn;
    if (tab !== undefined && isNewTurn) {
      open(tab.view);
      follow();
    }
    if (packet !== undefined && (isNewTurn || packet.uid !== lesson.packetUid))
      post({ type: 'readPacket', ref: packet });
    lesson.packetUid = packet?.uid;
  } else if (message.type === 'story') lab.toldChange = Number(message.revision);
  else if (message.type === 'moments') {
    // A story grows while its pods start. One that the learner has chosen stays until the next change.
    const wasFollowed = lab.toldChange === lab.latestChange;
    const before = lab.latestChange;
    const changes = [...(message.reset ? [] : lab.changes), ...message.moments.filter(({ type }) => type === 'change')];
    // Those of an earlier run arrive late.
    lab.changes = changes.sort((a, b) => Number(a.revision) - Number(b.revision)).slice(-changesMax);
    lab.latestChange = Number(mainChangeOf(lab.changes)?.revision ?? 0);
    if (wasFollowed || lab.latestChange !== before) follow();
  }
}

import type { GraphHostMessage, GraphPanelMessage, GraphPoint, GraphView } from '../../src/editor/protocol/index.ts';

/** What a lesson can do with the panel. */
export interface LessonStage {
  post(message: GraphPanelMessage): void;
  /** Opens a tab with the cluster as it is now, and nothing over it. */
  open(view: GraphView): void;
}

/**
 * Opens the tab of a lesson's step when the step begins, and asks for the packet or the request that the step shows.
 * The returned function takes every message from the extension.
 */
export function followLesson({ post, open }: LessonStage): (message: GraphHostMessage) => void {
  let tab: GraphPoint['tab'];
  let packetUid: string | undefined;
  /** The revision of the learner's latest change. */
  let latest = 0;
  /** The revision whose story the panel has, or has asked for. */
  let told = 0;

  const follow = (): void => {
    if (tab?.view !== 'request' || latest === 0) return;
    told = latest;
    post({ type: 'follow', revision: String(latest) });
  };
  const point = ({ tab: wanted, packet }: GraphPoint): void => {
    const isNewTurn = wanted?.turn !== tab?.turn;
    if (wanted === undefined && tab?.view === 'docker') open('apps'); // the user's pods would be out of sight
    tab = wanted;
    if (wanted !== undefined && isNewTurn) {
      open(wanted.view);
      follow();
    }
    if (packet !== undefined && (isNewTurn || packet.uid !== packetUid)) post({ type: 'readPacket', ref: packet });
    packetUid = packet?.uid;
  };
  return (message) => {
    if (message.type === 'point') point(message);
    else if (message.type === 'story') told = Number(message.revision);
    else if (message.type === 'moments') {
      // A story grows while its pods start. One that the learner has chosen stays until the next change.
      const wasFollowed = told === latest;
      const before = latest;
      if (message.reset) latest = 0;
      for (const { type, revision } of message.moments)
        if (type === 'change') latest = Math.max(latest, Number(revision));
      if (wasFollowed || latest !== before) follow();
    }
  };
}

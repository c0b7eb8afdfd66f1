import type * as vscode from 'vscode';
import { type Disposable, DisposableStore, messageOf } from '../../../../base/index.ts';
import type { GraphHostMessage } from '../../../protocol/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { PanelTools } from '../../ui/panel.ts';
import { GraphFeed } from './graph-feed.ts';
import { watchCoreKinds, watchOtherKinds } from './graph-watches.ts';
import { sendTypedSelectors } from './typed-selector.ts';

/** What the tab *Objects* has asked for. */
export interface ObjectsWish {
  readonly isOpen: boolean;
  readonly wantsSelectors?: boolean | undefined;
}

/** Sends the objects of one session to a panel. */
export interface ObjectsFollower extends Disposable {
  want(wish: ObjectsWish): void;
}

/** Starts the feed. It has the kinds beyond the core only while the tab *Objects* is open and its panel is in sight. */
export function followObjects(
  session: ClusterSession,
  panel: Pick<vscode.WebviewPanel, 'visible' | 'onDidChangeViewState'>,
  post: (message: GraphHostMessage) => void,
  log: PanelTools['log'],
): ObjectsFollower {
  const { clock } = session;
  const disposables = new DisposableStore();
  const feed = disposables.add(new GraphFeed(clock, post));
  const tools = { clock, onError: (error: unknown) => log.warn(`objects: ${messageOf(error)}`) };
  let wish: ObjectsWish = { isOpen: false };
  let isVisible = panel.visible;
  let otherKinds: Disposable | undefined;
  let selectors: Disposable | undefined;

  const follow = (): void => {
    feed.setVisible(isVisible);
    const isDrawn = wish.isOpen && isVisible;
    if (!isDrawn) otherKinds?.dispose();
    otherKinds = isDrawn ? (otherKinds ?? watchOtherKinds(session, feed, tools)) : undefined;

    const sendsSelectors = isDrawn && wish.wantsSelectors === true && session.other === undefined;
    if (!sendsSelectors) selectors?.dispose();
    selectors = sendsSelectors ? (selectors ?? sendTypedSelectors(session.client, clock, post)) : undefined;
  };
  follow();
  disposables.add(
    panel.onDidChangeViewState(() => {
      isVisible = panel.visible;
      follow();
    }),
  );
  disposables.add(watchCoreKinds(session, feed));
  return {
    want(next) {
      wish = next;
      if (!disposables.isDisposed) follow();
    },
    dispose() {
      otherKinds?.dispose();
      selectors?.dispose();
      disposables.dispose();
    },
  };
}

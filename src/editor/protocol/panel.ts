import { parseText } from '../../formats/messages/index.ts';

/** The display strings of a panel: English text → text in the user's language. A missing key is shown in English. */
export type Strings = Readonly<Record<string, string>>;

/** The state of the cluster. Every panel shows it. */
export type ClusterState = 'stopped' | 'starting' | 'running' | 'lost' | 'stopping';

/** The notice that programs in pods wait until the user trusts the lab. In the user's language. */
export interface TrustNotice {
  readonly text: string;
  /** The text of the button that leads the user to the offer of trust. */
  readonly button: string;
}

/** The first message to a panel. It answers the panel's `ready`. */
export interface PanelInit {
  readonly type: 'init';
  readonly language: 'en' | 'ko';
  readonly strings: Strings;
  readonly cluster: ClusterState;
  /** True if the panel shows a cluster that is not the lab. */
  readonly isOtherCluster?: boolean;
  /** The name of that cluster's context. */
  readonly context?: string | undefined;
  readonly trust?: TrustNotice | undefined;
}

/** The state of the cluster has changed. */
export interface PanelCluster {
  readonly type: 'cluster';
  readonly state: ClusterState;
  /** More about the state, in the user's language. */
  readonly message?: string | undefined;
  readonly trust?: TrustNotice | undefined;
}

/** What every panel can send. */
export const fromEveryPanel = {
  /** The panel's script is ready for messages. The extension sends none before. */
  ready: {},
  /** An error inside the panel. The extension writes it to the Drydock log. */
  problem: { message: parseText },
};

import { type MessageOf, parseCount, parseMessage, parseText } from './parse.ts';

const messages = {
  /** Another process uses the lab's folder. The host starts when that process has ended. */
  waiting: { holderPid: parseCount },
  /** The API answers and all nodes are Ready. `kubeconfig` is the path of the administrator's kubeconfig. */
  ready: { kubeconfig: parseText },
  /** The cluster's data is damaged. `report` says where, and what is lost. The host ends. */
  damaged: { report: parseText },
  /** A newer Drydock has made the cluster's data. The host has changed nothing, and ends. */
  newer: { message: parseText },
  /** The host can't start, and ends. */
  failed: { message: parseText },
  /** The host could not save all of its state while it stopped, and ends. */
  stopFailed: { message: parseText },
};

/** The command of cli.js that runs the temporary lab of a trial. It is not for users: it needs the message channel. */
export const trialLabVerb = 'trial-lab';

/** Asks the cluster host to stop. Closing the channel stops it too, but then it can't report a failure. */
export const stopRequest = 'stop';

/** Asks the cluster host to give the computer its ports back, because no window shows the lab. */
export const releasePortsRequest = 'releasePorts';
/** Asks it to open them again. */
export const openPortsRequest = 'openPorts';

/** What the cluster host tells the extension, over the message channel between a Node.js process and its child. */
export type ClusterHostMessage = MessageOf<typeof messages>;

/** Checks a message of the cluster host. Throws ProtocolError. */
export const parseClusterHostMessage = (message: unknown): ClusterHostMessage => parseMessage(messages, message);

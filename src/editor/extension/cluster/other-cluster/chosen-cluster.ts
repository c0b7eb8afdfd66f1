import { homedir } from 'node:os';
import * as vscode from 'vscode';
import { type Disposable, Emitter } from '../../../../base/index.ts';
import { platform } from '../../../../platform/real/systems/index.ts';
import type { ClusterSession } from '../connection/session.ts';
import type { Cluster, ClusterChange } from '../lab/cluster-lifecycle.ts';
import { isLessonLab, isMachinesLab } from '../lab/lab-ids.ts';
import type { WindowLabs } from '../lab/window-labs.ts';
import { readProxyVariables } from '../../settings.ts';
import { t } from '../../ui/l10n.ts';
import { withProgress } from '../../ui/short-notices.ts';
import { type Choice, type Connection, openConnection } from './connection.ts';
import type { UserPlaces } from '../../../../project/clusters/computer/index.ts';
import { showInformation } from '../../ui/notifications.ts';

/** The cluster that the tree, the graph and the editor work with: the lab, or a context of the user's kubeconfig. */
export interface ChosenCluster extends Pick<Cluster, 'state' | 'onDidChange'>, Disposable {
  /** Undefined: the lab. */
  readonly other: Pick<Connection, 'choice' | 'message'> | undefined;
  /** The lab that it is, unless `other` is set. Undefined: the user's. */
  readonly labId: string | undefined;
  /** True for the lab of an exercise. */
  readonly isThrowAway: boolean;
  /** True while it is a lab whose cluster the user builds with kubeadm. */
  readonly hasEmptyMachines: boolean;
  readonly session: ClusterSession | undefined;
  /** Starts the lab if it is the chosen one. Tries another cluster again if it is not connected. */
  start(): Promise<ClusterSession>;
  /** Rejects with a text for the user. The cluster is then still chosen, and the lab does not take its place. */
  choose(choice: Choice): Promise<ClusterSession>;
  /** Does not start the lab. */
  chooseLab(): void;
}

/** Where this user's kubeconfig is. No setting changes it, because a workspace could bring that setting. */
export function userPlaces(): UserPlaces {
  return {
    environment: withProxySettings(),
    homeFolder: homedir(),
    platform,
    workspaceFolders: (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri.fsPath),
  };
}

/** A copy only if it is needed: on Windows, only process.env itself ignores the case of names. */
function withProxySettings(): NodeJS.ProcessEnv {
  const added = readProxyVariables();
  if (Object.keys(added).length === 0) return process.env;
  const names = Object.keys(process.env).flatMap((name) => (platform === 'win32' ? [name, name.toUpperCase()] : name));
  return { ...Object.fromEntries(names.map((name) => [name, process.env[name]])), ...added };
}

/** A window always begins with the lab, so no plugin runs and no cluster is asked before the user chooses it. */
export function createChosenCluster(
  lab: Cluster & Partial<Pick<WindowLabs, 'exerciseId'>>,
  log: vscode.LogOutputChannel,
): ChosenCluster {
  const changes = new Emitter<ClusterChange>();
  let other: Connection | undefined;
  const tell = ({ state, message }: ClusterChange) => {
    void vscode.commands.executeCommand('setContext', 'drydock.otherCluster', other?.state ?? false);
    changes.fire({ state, message });
  };
  const listener = lab.onDidChange((change) => other === undefined && changes.fire(change));
  const choose = (choice: Choice): Promise<ClusterSession> => {
    const connection: Connection = openConnection(choice, {
      places: userPlaces(),
      log: (line) => log.warn(`${choice.context}: ${line}`),
      onPluginText: (text) => log.info(`${choice.context}: ${text.trim()}`),
      onPluginPrompt: (text) => void showInformation(`${choice.context}: ${text}`),
      onChange: (change) => other === connection && tell(change),
    });
    other?.dispose();
    other = connection;
    tell(connection);
    return withProgress(t('Connecting to {0}', choice.context), () => connection.first);
  };
  return {
    get other() {
      return other;
    },
    get labId() {
      return other === undefined ? lab.exerciseId : undefined;
    },
    get isThrowAway() {
      const id = lab.exerciseId;
      return other === undefined && id !== undefined && !isMachinesLab(id) && !isLessonLab(id);
    },
    get hasEmptyMachines() {
      return other === undefined && isMachinesLab(lab.exerciseId);
    },
    get state() {
      return (other ?? lab).state;
    },
    get session() {
      return (other ?? lab).session;
    },
    onDidChange: changes.event,
    async start() {
      if (other === undefined) return lab.start();
      return other.session ?? (other.state === 'starting' ? other.first : choose(other.choice));
    },
    choose,
    chooseLab() {
      if (other === undefined) return;
      other.dispose();
      other = undefined;
      tell(lab);
    },
    dispose() {
      other?.dispose();
      listener.dispose();
      changes.dispose();
    },
  };
}

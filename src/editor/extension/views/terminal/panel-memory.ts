/** VS Code can't restore our terminals after a reload. It fills the panel with a shell that has the user's kubeconfig. */
import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { panelTerminalKey } from './panel-key.ts';
import { isDocked } from './terminal-dock.ts';
import type { TerminalTab } from './terminal-tab.ts';

/** The Drydock terminal that was in the panel. */
interface PanelState {
  readonly kind: TerminalTab['kind'];
  readonly wasActive: boolean;
  /** True if the user had no terminal of their own. */
  readonly wasAlone: boolean;
}

/** Remembers the panel's Drydock terminal. */
export interface PanelMemory extends Disposable {
  /** Opens the one that the window had before its reload, if any. */
  restore(open: (kind: TerminalTab['kind']) => Promise<vscode.Terminal>): Promise<void>;
}

/** Starts to watch the window's terminals. `kindOf` returns undefined for those that are not ours. */
export function createPanelMemory(
  memory: vscode.Memento,
  kindOf: (terminal: vscode.Terminal) => TerminalTab['kind'] | undefined,
): PanelMemory {
  const { window } = vscode;
  const before = memory.get<PanelState>(panelTerminalKey);
  const listeners = new DisposableStore();
  const foreign = () => window.terminals.filter((terminal) => kindOf(terminal) === undefined);
  const save = (): void => {
    const ours = window.terminals.filter((terminal) => kindOf(terminal) !== undefined && !isDocked(terminal));
    const active = ours.find((terminal) => terminal === window.activeTerminal);
    const kind = ours[0] && kindOf(active ?? ours[0]);
    const state = kind && { kind, wasActive: active !== undefined, wasAlone: foreign().length === 0 };
    if (JSON.stringify(state) !== JSON.stringify(memory.get(panelTerminalKey)))
      void memory.update(panelTerminalKey, state);
  };
  for (const listener of [
    window.onDidOpenTerminal(save),
    window.onDidChangeActiveTerminal(save),
    window.tabGroups.onDidChangeTabs(save),
    window.onDidCloseTerminal(({ exitStatus }) =>
      exitStatus?.reason === vscode.TerminalExitReason.Shutdown ? listeners.dispose() : save(),
    ),
  ])
    listeners.add(listener);
  return {
    async restore(open) {
      // In a closed panel, a new terminal is not worth VS Code's question about trust.
      if (before === undefined || (!vscode.workspace.isTrusted && window.terminals.length === 0)) return;
      const terminal = await open(before.kind);
      await terminal.processId; // on a slow computer, VS Code's own shell appears only now
      const [first] = foreign();
      if (first === undefined) return; // the panel is closed, and stays so
      if (before.wasActive || before.wasAlone) terminal.show(true);
      if (before.wasAlone && isUnusedShell(first)) first.dispose();
    },
    dispose: () => listeners.dispose(),
  };
}

/** Tasks and other extensions give their terminals a name. */
const isUnusedShell = ({ state, creationOptions }: vscode.Terminal): boolean =>
  !state.isInteractedWith && !creationOptions.name;

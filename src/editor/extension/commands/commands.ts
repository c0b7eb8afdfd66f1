import { applicationCommands } from './application-commands.ts';
import type { Commands } from '../command-ids.ts';
import { helpCommands } from './help-commands.ts';
import { labCommands } from './lab-commands.ts';
import { lessonCommands } from './lesson-commands.ts';
import { manifestCommands } from './manifest-commands.ts';
import { previewCommands } from '../views/graph/manifest-preview.ts';
import { monitoringCommands } from './monitoring-commands.ts';
import { objectCommands } from './object-commands.ts';
import { chooseCommands } from './choose-commands.ts';
import type { Parts } from '../parts.ts';
import { practiceCommands } from './practice-commands.ts';
import { projectCommands } from './project-commands.ts';
import { runCommands } from './run-commands.ts';
import { showQuickMenu } from '../views/status-bar/quick-menu.ts';
import type { TreeEntry } from '../views/tree/tree-entry.ts';
import { workflowCommands } from './workflow-commands.ts';
import { workloadCommands } from './workload-commands.ts';

/** What each command of command-ids.ts does. A feature with several commands has a file of its own. */
export function createCommands(parts: Parts): Commands {
  const { registered, log, chosen, clusterTree, graph, reasons, terminal, lessonPanel } = parts;
  return {
    ...labCommands(parts),
    ...helpCommands(parts),
    ...chooseCommands(parts),
    ...manifestCommands(parts),
    ...previewCommands(parts),
    ...objectCommands(parts),
    ...workloadCommands(parts),
    ...applicationCommands(parts),
    ...lessonCommands(parts),
    ...practiceCommands(parts),
    ...monitoringCommands(parts),
    ...workflowCommands(parts),
    ...projectCommands(parts),
    ...runCommands(parts),
    'drydock.quickMenu': () => showQuickMenu(chosen, reasons, (ref) => graph.show(ref)),
    'drydock.openGraph': () => graph.show(),
    'drydock.openTerminal': async () => terminal.open(await lessonPanel.terminalPlace()),
    'drydock.showLog': () => log.show(),
    'drydock.showMore': ([entry]) => clusterTree.showMore((entry as TreeEntry).id),
    'drydock.refresh': async () => {
      await chosen.session?.refreshDiscovery();
      registered.clusterChanged.fire(undefined);
    },
  };
}

/** What each command, setting and terminal profile needs. It loads no `vscode`, because the site's build reads it. */
import { lessonNeeds } from '../lessons/index.ts';
import type { CommandId } from './command-ids.ts';

/** All that a runtime may lack. The desktop has everything. */
export const allNeeds = [
  ...lessonNeeds,
  // The computer's own shell, programs and processes.
  'programs',
  // The computer's folders, its file manager, and further windows.
  'folders',
  // The clusters of the user's kubeconfig.
  'otherClusters',
  // Packages, charts and versions of Node.js from the internet.
  'internet',
] as const;

export type Need = (typeof allNeeds)[number];

/** What each command needs. A menu, lens or button that runs a command needs the same. */
export const commandNeeds: Readonly<Record<CommandId, readonly Need[]>> = {
  'drydock.startCluster': [],
  'drydock.stopCluster': [],
  'drydock.restartCluster': [],
  'drydock.resetCluster': [],
  'drydock.killCluster': [], // the lesson etcd-backup needs it, and a tab stops its lab in order
  'drydock.chooseCluster': ['otherClusters'],
  'drydock.chooseNamespace': ['otherClusters'],
  'drydock.chooseLab': [],
  'drydock.buildCluster': [],
  'drydock.runOnRealCluster': ['otherClusters', 'programs'],
  'drydock.reconnect': ['otherClusters'],
  'drydock.backUp': [],
  'drydock.restoreFile': [],
  'drydock.restoreRevision': [],
  'drydock.quickMenu': [],
  'drydock.welcome': [],
  'drydock.changeLanguage': [],
  'drydock.apply': [],
  'drydock.applyAll': [],
  'drydock.createNamespace': [],
  'drydock.manifestMenu': [],
  'drydock.diff': [],
  'drydock.deleteManifests': [],
  'drydock.fixAll': [],
  'drydock.showInGraph': [],
  'drydock.showPicture': [],
  'drydock.openGraph': [],
  'drydock.openDashboard': [],
  'drydock.connectMonitoring': ['programs'],
  'drydock.showRaft': [],
  'drydock.follow': [],
  'drydock.followPacket': [],
  'drydock.followRequest': [],
  'drydock.why': [],
  'drydock.askForHelp': [],
  'drydock.copyReport': [],
  'drydock.revealReportValues': [],
  'drydock.openYaml': [],
  'drydock.describe': [],
  'drydock.logs': [],
  'drydock.shell': [],
  'drydock.showFiles': [],
  'drydock.openInBrowser': [],
  'drydock.portForward': [],
  'drydock.stopPortForward': [],
  'drydock.scale': [],
  'drydock.restartWorkload': [],
  'drydock.runAgain': [],
  'drydock.showValues': [],
  'drydock.syncApplication': ['git'],
  'drydock.diffApplication': ['git'],
  'drydock.rollBackApplication': [],
  'drydock.shareRepository': ['git'],
  'drydock.load': [],
  'drydock.deleteObject': [],
  'drydock.break': [],
  'drydock.repairAll': [],
  'drydock.restoreNodes': [],
  'drydock.addNode': [],
  'drydock.speedUp': [],
  'drydock.openTerminal': [],
  'drydock.showLog': [],
  'drydock.checkComputer': ['programs'],
  'drydock.showMore': [],
  'drydock.refresh': [],
  'drydock.newManifest': [],
  'drydock.showRendered': [],
  'drydock.changeTarget': [],
  'drydock.run': [],
  'drydock.chooseWhatToRun': [],
  'drydock.runOnSave': [],
  'drydock.trial': [],
  'drydock.runWorkflow': ['git', 'programs'],
  'drydock.openLesson': [],
  'drydock.readLesson': [],
  'drydock.saveHandbook': [],
  'drydock.resetLesson': [],
  'drydock.openCourse': [],
  'drydock.saveSummaries': [],
  'drydock.exportProgress': [],
  'drydock.importProgress': [],
  'drydock.newLesson': [],
  'drydock.saveLessons': [],
  'drydock.practise': [],
  'drydock.newPuzzle': [],
  'drydock.newTask': [],
  'drydock.nextExercise': [],
  'drydock.openExercise': [],
  'drydock.mockExam': [],
  'drydock.endExam': [],
  'drydock.openClass': [],
  'drydock.trustFolder': ['folders'],
  'drydock.trustLab': [],
  'drydock.fix': [],
  'drydock.copyName': [],
};

/** What each setting needs. Without that, the setting is not offered. */
export const settingNeeds = {
  'drydock.nodes': [],
  'drydock.controlPlanes': [],
  'drydock.binPacking': [],
  'drydock.dataDir': ['folders'],
  'drydock.unknownImages': [],
  'drydock.strictInit': [],
  'drydock.downloads': ['internet'],
  'drydock.language': [],
  'drydock.autoStart': [],
  'drydock.terminal': ['programs'],
  'drydock.kubectl': ['programs'],
  'drydock.docker': ['programs'],
  'drydock.editorHelp': [],
  'drydock.lessonButtons': [],
} as const satisfies Readonly<Record<string, readonly Need[]>>;

/** What the chat's tool needs. An assistant is a program of the computer. */
export const chatToolNeeds: readonly Need[] = ['programs'];

/** What each terminal profile needs. */
export const profileNeeds = {
  'drydock.terminal': [],
  'drydock.systemTerminal': ['programs'],
} as const satisfies Readonly<Record<string, readonly Need[]>>;

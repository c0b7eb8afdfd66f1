import type { Suite } from './test-kinds.ts';

/** An end-to-end test in a browser. */
export interface WalkSource {
  readonly name: string;
  /** In test/browser. */
  readonly file: string;
  readonly exported: string;
  readonly suite: Suite;
}

const walks: Readonly<Record<string, readonly [file: string, exported: string, suite?: Suite]>> = {
  accessibility: ['accessibility.ts', 'accessibilityWalk'],
  apply: ['apply.ts', 'applyWalk'],
  backup: ['backup.ts', 'backupWalk'],
  chart: ['chart.ts', 'chartWalk'],
  doctor: ['check-computer.ts', 'checkComputerWalk'],
  cka: ['cka.ts', 'ckaWalk'],
  clusters: ['clusters.ts', 'clustersWalk'],
  course: ['course.ts', 'courseWalk'],
  dashboard: ['dashboard.ts', 'dashboardWalk'],
  'dead-webhook': ['dead-webhook.ts', 'deadWebhookWalk'],
  'editor-help': ['editor-help.ts', 'editorHelpWalk'],
  'empty-machines': ['empty-machines.ts', 'emptyMachinesWalk'],
  'file-focus': ['file-focus.ts', 'fileFocusWalk'],
  first: ['first-minute.ts', 'firstMinuteWalk', 'core'],
  gitops: ['gitops.ts', 'gitopsWalk'],
  hints: ['hints.ts', 'hintsWalk'],
  'host-ports': ['host-ports.ts', 'hostPortsWalk'],
  'kept-work': ['kept-work.ts', 'keptWorkWalk'],
  'extension-page': ['installed.ts', 'extensionPageWalk'],
  quit: ['installed.ts', 'quitWalk'],
  layout: ['layout.ts', 'layoutWalk'],
  links: ['lesson-links.ts', 'lessonLinksWalk'],
  'lesson-waits': ['lesson-waits.ts', 'lessonWaitsWalk'],
  minikube: ['minikube.ts', 'minikubeWalk'],
  monitoring: ['monitoring.ts', 'monitoringWalk'],
  'node-shell': ['node-shell.ts', 'nodeShellWalk'],
  objects: ['objects.ts', 'objectsWalk'],
  'open-in-browser': ['open-in-browser.ts', 'openInBrowserWalk'],
  'beside-red-hat': ['other-extensions.ts', 'besideRedHatWalk'],
  'beside-helpers': ['other-extensions.ts', 'besideHelpersWalk'],
  'beside-modal-keys': ['other-extensions.ts', 'besideModalKeysWalk'],
  'own-ports': ['own-ports.ts', 'ownPortsWalk'],
  'own-work': ['own-work.ts', 'ownWorkWalk'],
  'packet-pictures': ['packet-pictures.ts', 'packetPicturesWalk'],
  panels: ['panels.ts', 'panelsWalk', 'rest'],
  pictures: ['panels.ts', 'picturesWalk'],
  'past-pictures': ['past-pictures.ts', 'pastPicturesWalk'],
  pasted: ['pasted.ts', 'pastedWalk'],
  placeholder: ['placeholder.ts', 'placeholderWalk'],
  practice: ['practice.ts', 'practiceWalk'],
  project: ['project.ts', 'projectWalk'],
  raft: ['raft.ts', 'raftWalk'],
  read: ['read.ts', 'readWalk'],
  'real-cluster': ['real-cluster.ts', 'realClusterWalk'],
  'real-node': ['real-node.ts', 'realNodeWalk'],
  'real-project': ['real-project.ts', 'realProjectWalk'],
  reload: ['reload.ts', 'reloadWalk'],
  replay: ['replay.ts', 'replayWalk'],
  restricted: ['restricted.ts', 'restrictedWalk'],
  sample: ['sample.ts', 'sampleWalk'],
  'terminal-profiles': ['terminal-profiles.ts', 'terminalProfilesWalk'],
  terminal: ['terminal.ts', 'terminalWalk'],
  'tool-files': ['tool-files.ts', 'toolFilesWalk'],
  windows: ['two-windows.ts', 'twoWindowsWalk'],
  typing: ['typing.ts', 'typingWalk', 'rest'],
  'typing-summaries': ['typing.ts', 'typingSummariesWalk'],
  'unsaved-work': ['unsaved-work.ts', 'unsavedWorkWalk'],
  unsaved: ['unsaved.ts', 'unsavedWalk'],
  upgrade: ['upgrade.ts', 'upgradeWalk'],
  ways: ['ways.ts', 'waysWalk'],
  'whole-course': ['whole-course.ts', 'wholeCourseWalk'],
  'why-files': ['why-files.ts', 'whyFilesWalk'],
  wine: ['wine.ts', 'wineWalk'],
  workflow: ['workflow.ts', 'workflowWalk'],
};

/** The walks of these names, or all if there is no name. Throws for an unknown name. */
export function chooseWalks(names: readonly string[] = []): WalkSource[] {
  const known = Object.keys(walks);
  return (names.length > 0 ? names : known).map((name) => {
    const row = walks[name];
    if (row === undefined) throw new Error(`No walk is named "${name}". There are: ${known.join(', ')}`);
    const [file, exported, suite = 'long'] = row;
    return { name, file, exported, suite };
  });
}

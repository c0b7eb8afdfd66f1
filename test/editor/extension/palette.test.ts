import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { root } from '../../../scripts/root.ts';
import { literally } from '../../../src/base/index.ts';
import type { CommandId } from '../../../src/editor/extension/command-ids.ts';
import { type ContextKeys, holds, menus } from '../../support/when-clause.ts';

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const readTexts = (file: string): Readonly<Record<string, string>> => JSON.parse(read(file));

const fresh = { isWorkspaceTrusted: true, workspaceFolderCount: 1 };
const running = { ...fresh, 'drydock.clusterState': 'running' };
const other = { 'drydock.otherCluster': 'running' };
/** The context keys of a window. In a fresh one, Drydock has set none. */
const moments = {
  fresh,
  running,
  emptyWindow: { ...running, workspaceFolderCount: 0 },
  lesson: { ...running, workspaceFolderCount: 0, 'drydock.inLesson': true },
  starting: { ...fresh, 'drydock.clusterState': 'starting' },
  lost: { ...fresh, 'drydock.clusterState': 'lost' },
  stopped: { ...fresh, 'drydock.clusterState': 'stopped' },
  otherCluster: { ...fresh, ...other },
  otherClusterBesideLab: { ...running, ...other },
  restricted: { ...fresh, isWorkspaceTrusted: false },
  labOnHold: { ...running, 'drydock.waitsForTrust': true },
  teacher: { ...fresh, 'drydock.hasOwnLessons': true },
  afterLesson: { ...fresh, 'drydock.hasProgress': true },
  manifest: { ...fresh, editorLangId: 'yaml', resourceExtname: '.yaml' },
} satisfies Record<string, ContextKeys>;
type Moment = keyof typeof moments;

const isOffered = (id: string, moment: Moment): boolean =>
  holds(menus['commandPalette']?.find(({ command }) => command === id)?.when, moments[moment]);

const always = Object.keys(moments) as readonly Moment[];

/** When the reader needs each command that a text names. A command that is missing here has to be there always. */
const neededAt: Partial<Record<CommandId, readonly Moment[]>> = {
  // The lab's terminal names these two, also while the window shows another cluster.
  'drydock.startCluster': ['fresh', 'stopped', 'lost', 'otherCluster'],
  'drydock.restartCluster': ['running', 'lesson', 'starting', 'lost', 'otherClusterBesideLab'],
  'drydock.stopCluster': ['running', 'lesson', 'starting'],
  'drydock.killCluster': ['lesson'],
  'drydock.chooseLab': ['otherCluster'],
  'drydock.backUp': ['running', 'emptyWindow'],
  'drydock.addNode': ['running', 'emptyWindow'],
  'drydock.speedUp': ['running', 'lesson'],
  'drydock.restoreNodes': ['running', 'lesson'],
  'drydock.connectMonitoring': ['running', 'emptyWindow'],
  'drydock.followRequest': ['running', 'lesson'],
  'drydock.askForHelp': ['running', 'lesson'],
  'drydock.logs': ['running', 'lesson', 'otherCluster'],
  'drydock.rollBackApplication': ['running', 'lesson', 'otherCluster'],
  'drydock.trustFolder': ['restricted'],
  'drydock.trustLab': ['labOnHold'],
  'drydock.saveSummaries': ['afterLesson'],
  'drydock.newLesson': ['fresh', 'running', 'teacher', 'emptyWindow'],
  'drydock.saveLessons': ['teacher'],
  'drydock.run': ['fresh', 'running'],
  'drydock.chooseWhatToRun': ['fresh', 'running'],
  'drydock.runOnSave': ['fresh', 'running'],
  'drydock.trial': ['fresh', 'running'],
};

/** The manual writes these buttons in bold, as it does commands. */
const buttons: readonly string[] = ['drydock.openInBrowser'];

interface Mention {
  readonly id: string;
  readonly file: string;
}

/** Each line of the manual and the lessons, and each message, in both languages. */
function readLines(): readonly { readonly file: string; readonly line: string }[] {
  const pages = globSync(['README*.md', 'docs/**/*.md', 'lessons/*/*.md', 'media/**/*.md'], { cwd: root });
  const messages = ['media/l10n/bundle.l10n.ko.json', 'package.nls.json', 'package.nls.ko.json'];
  return [
    ...pages.flatMap((file) =>
      read(file)
        .split('\n')
        .map((line) => ({ file, line })),
    ),
    ...messages.flatMap((file) =>
      Object.entries(readTexts(file))
        .flat()
        .map((line) => ({ file, line })),
    ),
  ];
}

const isLesson = (file: string): boolean => file.startsWith('lessons');

const languages = [readTexts('package.nls.json'), readTexts('package.nls.ko.json')];
const titlesOf = (title: string): readonly string[] =>
  languages.map((texts) => (texts[title.replaceAll('%', '')] ?? '').replace(/…$/, ''));

/** The ways to send a reader to the palette: `Drydock: X`, `**X**`, `run *X*`, `choose “X”`, or X after F1 or before "palette". */
function findMentions(): readonly Mention[] {
  const lines = readLines();
  return manifest.contributes.commands.flatMap(({ command: id, title }) => {
    const titles = titlesOf(title);
    const name = `(?:${titles.map(literally).join('|')})…?`;
    const ways = [
      `Drydock: ${name}[*”"]`,
      `(?:[Rr]un \\*|[Cc]hoose “|F1.*\\*)${name}[*”]`,
      `\\*${name}\\*.*(?:[Pp]alette|팔레트)`,
    ];
    const pattern = new RegExp(ways.join('|'));
    const bold = new RegExp(`\\*\\*${name}\\*\\*`);
    // In a lesson, a word in bold is a new term.
    const isBold = (file: string, line: string) => !isLesson(file) && !buttons.includes(id) && bold.test(line);
    return lines
      .filter(({ line }) => titles.some((each) => line.includes(each)))
      .filter(({ file, line }) => pattern.test(line) || isBold(file, line))
      .map(({ file }) => ({ id, file }));
  });
}

describe('the Command Palette', () => {
  const mentions = findMentions();

  it('has each command that a lesson, a message or the manual names, when the reader needs it', () => {
    expect(mentions).toContainEqual({ id: 'drydock.killCluster', file: path.join('lessons', 'etcd-backup', 'en.md') });
    const missing = mentions.flatMap(({ id, file }) =>
      [...(neededAt[id as CommandId] ?? always), ...(isLesson(file) ? (['lesson'] as const) : [])]
        .filter((moment) => !isOffered(id, moment))
        .slice(0, 1)
        .map((moment) => `${file}: ${id} is missing at the moment "${moment}"`),
    );
    expect([...new Set(missing)]).toEqual([]);
  });

  it('has no command that needs a selection', () => {
    const commandsOf = (menu: string) => (menus[menu] ?? []).map(({ command }) => command ?? '');
    const offered = commandsOf('webview/context').filter((id) => always.some((moment) => isOffered(id, moment)));
    const needNoObject = ['drydock.addNode', 'drydock.followPacket', 'drydock.repairAll', 'drydock.why'];
    const listWorkloads = ['drydock.logs', 'drydock.rollBackApplication'];
    expect(new Set(offered)).toEqual(new Set([...needNoObject, ...listWorkloads]));
  });

  it('has no Run in a lesson, and neither has any other menu', () => {
    const ids = ['drydock.run', 'drydock.chooseWhatToRun', 'drydock.runOnSave', 'drydock.trial'];
    const items = Object.values(menus).flatMap(
      (all) => all?.filter(({ command }) => ids.includes(command ?? '')) ?? [],
    );
    const keys = { ...running, resourceExtname: '.yaml', resourceLangId: 'dockerfile', explorerResourceIsFolder: true };
    expect(items.filter(({ when }) => holds(when, keys))).toHaveLength(6);
    expect(items.filter(({ when }) => holds(when, { ...keys, 'drydock.inLesson': true }))).toEqual([]);
  });

  it('shows a newcomer only where to begin', () => {
    const offered = manifest.contributes.commands.map(({ command }) => command).filter((id) => isOffered(id, 'fresh'));
    expect(offered.length).toBeLessThanOrEqual(30);
  });
});

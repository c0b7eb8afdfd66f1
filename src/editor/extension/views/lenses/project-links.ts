/** The links that only a file of a kustomization or a chart has. */
import type * as vscode from 'vscode';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import { type RenderFailure, targetName } from '../../../language/index.ts';
import type { Target } from '../../editing/targets/decide-target.ts';
import { commandForSources } from '../../editing/targets/lesson-command.ts';
import { describeTarget } from '../../editing/targets/target-names.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { moreRunLinks, runLink } from '../run/run-links.ts';
import { cutTitle, fitLinks, type Link } from './fit-links.ts';
import { applyAllKey, applyAllTitle, applyTitle, healthIcons, type LiveState } from './manifest-links.ts';

export type ProjectTarget = Exclude<Target, { type: 'plain' }>;

/** All that decides the row for a whole target. */
export interface TargetFacts {
  readonly uri: vscode.Uri;
  readonly target: ProjectTarget;
  /** The context of the chosen cluster. Undefined in the lab. */
  readonly context: string | undefined;
  /** The name of the target, in the file's first row. */
  readonly first: Link | undefined;
  /** There, a plain Apply would seem to send only that manifest. */
  readonly isAboveManifest: boolean;
  /** True if Run in the Lab is offered. */
  readonly canRun: boolean;
  readonly status: Link | undefined;
  readonly fixAll: Link | undefined;
}

/** The files whose row has Run. The other files of a source have it in their menu. */
const definesSource = /\/(kustomization\.ya?ml|Kustomization|Chart\.yaml)$/;
const space = '\u00a0';
const targetPixelsMax = 150;
const shortTargetPixelsMax = 125;
/** The row of a whole target ends with its menu, which has to stay left of the minimap. */
const wholeRowPixelsMax = 335;

/** Names the target. A click changes it, except in a rendered view, which shows one source. */
export function targetLink(uri: vscode.Uri, target: ProjectTarget, canChange: boolean): Link {
  const link = { command: canChange ? 'drydock.changeTarget' : '', arguments: [uri] };
  if (target.type === 'open')
    return {
      ...link,
      title: `$(target)${space}${t('Choose a target…')}`,
      tooltip: target.choices.map(targetName).join(', '),
    };
  const about = describeTarget(target.source);
  return {
    ...link,
    title: cutTitle(`$(target)${space}${targetName(target.source)}`, targetPixelsMax),
    tooltip: canChange ? t('{0}. Click to change the target.', about) : about,
  };
}

/** Opens the rendered view, at the object with this position. */
export const renderedLink = (uri: vscode.Uri, at?: number): Link => ({
  title: t('Show Rendered Manifest'),
  command: 'drydock.showRendered',
  arguments: at === undefined ? [uri] : [uri, at],
});

/** The row for all of a target: Apply, how it is doing, and a menu. */
export function wholeTargetLinks(facts: TargetFacts, isView: boolean): readonly Link[] {
  const { uri, target, context, first, status, fixAll, canRun } = facts;
  const link = (title: string, command: string, tooltip = ''): Link => ({ title, command, tooltip, arguments: [uri] });
  const diff = link(t('Diff'), 'drydock.diff', t('Shows what Apply would change.'));
  const menu = [
    ...(canRun ? runMenu(uri) : []),
    diff,
    ...(isView ? [] : [renderedLink(uri)]),
    link(t('Preview This File'), 'drydock.showPicture', t('Draws its objects while you type, without a cluster.')),
    ...(isView ? [] : [link(t('Change the Target…'), 'drydock.changeTarget')]),
    link(t('Delete'), 'drydock.deleteManifests', t('Deletes its objects from the cluster.')),
  ];
  const more = menuLink(menu, target.type === 'decided' ? describeTarget(target.source) : '');
  const links = [
    first && {
      ...first,
      fallback: { rank: 5, link: { ...first, title: cutTitle(first.title, shortTargetPixelsMax) } },
    },
    canRun && definesSource.test(uri.path) ? shortRunLink(uri, context) : undefined,
    link(
      facts.isAboveManifest ? applyAllTitle(0, t) : applyTitle(context, t),
      'drydock.applyAll',
      `${sayApplyAll(target)} (${applyAllKey})`,
    ),
    fixAll && { ...fixAll, fallback: { rank: 4, link: { ...fixAll, title: '$(lightbulb-autofix)' } } },
    status,
    { ...diff, fallback: { rank: 1 } },
    isView ? undefined : shortRenderedLink(uri, { fallback: { rank: 6 } }),
    { ...more, fallback: { rank: 2, link: { ...more, title: '$(ellipsis)' } } },
  ];
  return fitLinks(
    links.filter((each) => each !== undefined),
    wholeRowPixelsMax,
  );
}

/** What Apply all does in a file of a project. */
export const sayApplyAll = (target: ProjectTarget): string =>
  target.type === 'decided'
    ? t('Applies all objects of {0}.', targetName(target.source))
    : t('Asks for the target, and applies all its objects.');

/** The commands of a run, for the menu of a row. */
export const runMenu = (uri: vscode.Uri): readonly Link[] => [
  { ...runLink(uri), title: t('Run in the Lab') },
  ...moreRunLinks(uri),
];

/** Beside an Apply that names another cluster, Run names the lab as long as it can. */
function shortRunLink(uri: vscode.Uri, context: string | undefined): Link {
  const short = { ...runLink(uri, t('Run')), fallback: { rank: 8, link: runLink(uri, '') } };
  return { ...runLink(uri), fallback: { rank: context === undefined ? 3.5 : 7, link: short } };
}

/** ofIcon: how its icon makes room. */
function shortRenderedLink(uri: vscode.Uri, ofIcon: Pick<Link, 'fallback'> = {}): Link {
  const link = { ...renderedLink(uri), tooltip: t('Show Rendered Manifest') };
  return { ...link, fallback: { rank: 3, link: { ...link, title: '$(open-preview)', ...ofIcon } } };
}

const menuLink = (menu: readonly Link[], subject: string): Link => ({
  title: t('More…'),
  command: 'drydock.manifestMenu',
  tooltip: menu.map(({ title }) => title).join(' · '),
  arguments: [menu, subject],
});

/** The state of all objects of a target. Undefined while nothing is known. */
export function summaryLink(uri: vscode.Uri, all: readonly (LiveState | undefined)[]): Link | undefined {
  const states = all.filter((state) => state !== undefined);
  if (states.length === 0) return undefined;
  const link = (icon: string | undefined, text: string, command = 'drydock.diff'): Link => {
    const title = icon === undefined ? text : `${icon}${space}${text}`;
    return { title, tooltip: text, command, arguments: [uri], canBeCut: true };
  };
  const live = states.filter(({ health }) => health !== undefined);
  if (live.length === 0) return link(undefined, t('not in the cluster'));
  if (live.some(({ hasChanges }) => hasChanges)) return link('$(edit)', t('changes not applied'));
  const failing = live.flatMap(({ reason }) =>
    reason?.health === 'error' || reason?.health === 'warning' ? reason : [],
  );
  const [worst] = failing.toSorted((a, b) => Number(b.health === 'error') - Number(a.health === 'error'));
  if (worst !== undefined) {
    const text = t('{0} of {1} failing', failing.length, all.length);
    return { ...link(healthIcons[worst.health], text, 'drydock.showInGraph'), arguments: [worst.object] };
  }
  const isSettled = live.every(({ health }) => health === 'ok' || health === 'none');
  const icon = live.length < all.length ? undefined : healthIcons[isSettled ? 'ok' : 'busy'];
  return link(icon, t('{0} of {1} in the cluster', live.length, all.length));
}

/** Leads to the line that keeps a target from being rendered. */
export function failureLink({ message, place, needsDownload }: RenderFailure): Link {
  const title = needsDownload
    ? `$(cloud-download)${space}${t('needs a download')}`
    : `$(error)${space}${t('can’t be rendered')}`;
  const tooltip = needsDownload ? t('Only Apply, Diff and Delete download remote files.') : message;
  const link = { title, tooltip, canBeCut: true };
  if (place === undefined) return { ...link, command: '' };
  const uri = fileUri(place.file).with({ fragment: `L${place.line},${place.column}` });
  return { ...link, command: 'vscode.open', arguments: [uri] };
}

/** The row of a lesson's file. The lesson teaches the command, so there is no Apply. */
export function lessonLinks(
  uri: vscode.Uri,
  commands: readonly string[],
  { choices }: ProjectTarget,
  fixAll?: Link,
): readonly Link[] {
  const text = commandForSources(commands, choices) ?? t('Use the step’s command');
  const command = { title: `$(terminal)${space}${text}`, tooltip: sayLessonCommand(commands, choices), canBeCut: true };
  return fitLinks([
    { ...command, command: 'drydock.openTerminal' },
    ...(fixAll ? [fixAll] : []),
    shortRenderedLink(uri),
  ]);
}

/** Why a lesson's kustomization or chart has no Apply, and what to do instead. */
export function sayLessonCommand(commands: readonly string[], sources: readonly ProjectSource[]): string {
  const command = commandForSources(commands, sources);
  return command === undefined
    ? t('In a lesson, use kubectl or helm in the terminal for this file, as the step says.')
    : t('In a lesson, use the step’s command in the terminal for this file: {0}', command);
}

/** The rows of a file that a kustomization or a chart uses, and of a rendered view. */
import type * as vscode from 'vscode';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import type { PlacedManifest, RenderedManifest, RenderFailure } from '../../../language/index.ts';
import { lessonFolderOf } from '../../editing/documents/file-namespace.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import { givenNamespace } from '../../editing/documents/manifest-ref.ts';
import { objectsOfFile } from '../../editing/targets/rendered-objects.ts';
import { sourceOfView } from '../../editing/targets/rendered-views.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import type { Link } from './fit-links.ts';
import type { LensRow } from './lens-rows.ts';
import { type LiveState, manifestLinks } from './manifest-links.ts';
import {
  failureLink,
  lessonLinks,
  type ProjectTarget,
  renderedLink,
  runMenu,
  sayApplyAll,
  summaryLink,
  targetLink,
  wholeTargetLinks,
} from './project-links.ts';

/** What is known of a file's target at one moment. */
export interface FileProject {
  readonly target: ProjectTarget;
  readonly isInLesson: boolean;
  readonly failure?: RenderFailure;
  /** All objects of the target. Empty unless it is decided and rendered. */
  readonly all: readonly RenderedManifest[];
  /** Those that the file stands for, by their position. */
  readonly own: readonly (RenderedManifest | undefined)[];
}

/** What the rows show besides the project. */
export interface RowsFacts {
  readonly uri: vscode.Uri;
  readonly rows: readonly LensRow[];
  /** One for each of `watchedRows`. */
  readonly states: readonly (LiveState | undefined)[];
  readonly context: string | undefined;
  readonly fixAll: Link | undefined;
  readonly canRun: boolean;
  /** Those of the step that the lesson's page shows. */
  readonly lessonCommands: readonly string[];
}

/** Renders a file's target, if it is decided. */
export async function readProject(
  language: LanguageService,
  uri: vscode.Uri,
  target: ProjectTarget,
): Promise<FileProject> {
  const isInLesson = target.choices.some(({ folder }) => lessonFolderOf(fileUri(folder)) !== undefined);
  const unknown = { target, isInLesson, all: [], own: [] };
  if (target.type === 'open' || isInLesson) return unknown;
  const rendering = await language.renderSource(target.source);
  if ('failure' in rendering) return { ...unknown, failure: rendering.failure };
  const all = rendering.manifests;
  return {
    ...unknown,
    all,
    own: sourceOfView(uri) ? all : await objectsOfFile(language, target.source, rendering, uri),
  };
}

/** The rows with the rendered objects whose states they show. A file without rows shows that of all objects. */
export function watchedRows(uri: vscode.Uri, project: FileProject, rows: readonly LensRow[]): readonly LensRow[] {
  const { target, all, own } = project;
  if (target.type === 'open') return [];
  const withObject = ({ manifest: _, ...row }: LensRow, object: RenderedManifest | undefined): LensRow =>
    object === undefined ? row : { ...row, manifest: asSent(target.source, object), text: JSON.stringify(object.body) };
  if (rows.length === 0)
    return all.map((object, at) => withObject({ line: 0, lastLine: 0, text: '', at, item: 0 }, object));
  return rows.map((row) => withObject(row, own[positionOf(uri, project, row)]));
}

/** The links of each row, by its line. The first line always has a row, which names the target. */
export function projectRows(project: FileProject, facts: RowsFacts): readonly (readonly [number, readonly Link[]])[] {
  const { target, failure, all, own } = project;
  const { uri, rows, states, context, fixAll, canRun } = facts;
  const isView = sourceOfView(uri) !== undefined;
  const first = targetLink(uri, target, !isView);
  if (project.isInLesson) return [[0, isView ? [first] : lessonLinks(uri, facts.lessonCommands, target, fixAll)]];

  const isChart = target.choices.some(({ type }) => type === 'chart');
  const isAboveManifest = rows.length > 0 && !isChart;
  const whole = (status: Link | undefined, isFirst: boolean): readonly Link[] =>
    wholeTargetLinks(
      {
        uri,
        target,
        context,
        status,
        isAboveManifest,
        canRun,
        ...(isFirst ? { first, fixAll } : { first: undefined, fixAll: undefined }),
      },
      isView,
    );
  const failed = failure && failureLink(failure);
  if (rows.length === 0) return [[0, whole(failed ?? summaryLink(uri, states), true)]];

  const below = rows.map((row, index): readonly [number, readonly Link[]] => {
    const at = positionOf(uri, project, row);
    const isFirst = row.line === 0;
    const object = own[at] ?? (target.type === 'open' && !isChart ? row.manifest : undefined);
    if (object === undefined)
      return [row.line, whole(failed ?? (all.length > 0 && isChart ? nothingLink() : undefined), isFirst)];
    const { kind, name } = object.header;
    const inProject = {
      first: isFirst ? first : undefined,
      appliesWhole: isChart,
      applyAllTooltip: sayApplyAll(target),
      menu: isView
        ? []
        : [renderedLink(uri, at), { ...first, title: t('Change the Target…') }, ...(canRun ? runMenu(uri) : [])],
    };
    const shown = {
      uri,
      at,
      kind,
      name,
      context,
      manifestCount: all.length,
      state: states[index],
      realCluster: undefined,
    };
    return [row.line, manifestLinks({ ...shown, fixAll: isFirst ? fixAll : undefined, inProject }, t)];
  });
  return rows[0]?.line === 0 ? below : [[0, whole(failed, true)], ...below];
}

const nothingLink = (): Link => ({ title: t('renders no object'), command: '', canBeCut: true });

/** The index of a row's object in `own`, or -1. A template has no manifests, so its objects are found by their lines. */
function positionOf(uri: vscode.Uri, { target, own }: FileProject, row: LensRow): number {
  const isTemplate = target.type === 'decided' && target.source.type === 'chart' && sourceOfView(uri) === undefined;
  if (!isTemplate) return row.manifest === undefined ? -1 : row.at;
  const lineOf = (object: RenderedManifest | undefined): number => (object?.origin?.line ?? 0) - 1;
  return own.findIndex((object) => lineOf(object) >= row.line && lineOf(object) <= row.lastLine);
}

/** An object with the namespace that it is sent to. */
function asSent(source: ProjectSource, manifest: RenderedManifest): PlacedManifest {
  const namespace = manifest.header.namespace || givenNamespace({ source });
  return { ...manifest, header: { ...manifest.header, ...(namespace && { namespace }) } };
}

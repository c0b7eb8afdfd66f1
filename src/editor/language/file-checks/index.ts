/** The editor's checks for files that are not open, as `drydock why` runs them after a command has failed. */
import type { Translate } from '../../../base/index.ts';
import { decodeTextFile, type FileTool, toolOfFile } from '../../../formats/index.ts';
import type { ProjectSource } from '../../../formats/messages/index.ts';
import { nameOfPath, namesBelow } from '../../../project/index.ts';
import type { Files } from '../../../tools/shared/index.ts';
import { openChart } from '../chart/main.ts';
import { findProblems } from '../checks/diagnostics.ts';
import { parseManifestFile } from '../documents/document.ts';
import type { Problem } from '../problem.ts';
import { CheckedSource } from '../project/checked-source.ts';
import { untoldFindings } from '../project/join-problems.ts';
import type { Finding } from '../project/place-findings.ts';
import { Renderings } from '../project/renderings.ts';
import { loadApiSchema } from '../schema/api-schema.ts';
import { createTextFile } from '../text-file.ts';
import { dialects, findTextProblems } from '../tool-files/features.ts';
import { openEditedDisk } from '../tool-files/node/edited-disk.ts';
import { localUriOf } from '../tool-files/node/file-paths.ts';
import { runTool } from '../tool-files/node/run-tool.ts';
import { createLanguageWorkspace, type LanguageWorkspace } from '../workspace.ts';

/** A mistake that the editor would underline in red. */
export interface FileMistake {
  readonly file: string;
  /** From 1. */
  readonly line: number;
  readonly message: string;
  /** The tool's own words, if a source can't be rendered. */
  readonly toolError: string | undefined;
  readonly fixTitle: string | undefined;
}

type Contents = ReadonlyMap<string, Uint8Array>;

const chartParts: readonly string[] = ['Chart.yaml', 'templates', 'crds', 'charts'];

/** Parsing a longer file takes seconds. */
const charactersMax = 256 * 1024;

/** Checks the files that one command has read, given by the computer's paths in that order. It asks no cluster. */
export async function checkFiles(paths: readonly string[], translate: Translate): Promise<readonly FileMistake[]> {
  const { files } = await openEditedDisk(paths[0] ?? '', new Map());
  const contents = new Map<string, Uint8Array>();
  for (const path of new Set(paths)) {
    const bytes = await files.read(path).catch(() => undefined);
    if (bytes !== undefined) contents.set(path, bytes);
  }
  const source = sourceOf(
    files,
    paths.filter((path) => contents.has(path)),
  );
  const workspace = createLanguageWorkspace(loadApiSchema(), translate);
  const rendered = source === undefined ? undefined : await checkSource(source, workspace, translate);
  const problemsOf =
    source?.type === 'chart'
      ? chartChecker(files, source.folder, contents, rendered?.checkedInputs.length ? undefined : workspace, translate)
      : fileChecker(contents, workspace, translate);

  return [...contents].flatMap(([path, bytes]) => {
    const text = decodeTextFile(bytes);
    const own = text.length > charactersMax ? [] : problemsOf(path, text);
    const found = rendered?.findings.filter((finding) => finding.path === path) ?? [];
    const all = [...own, ...untoldFindings(text, own, found).map(({ problem }) => problem)];
    return all.filter(({ severity }) => severity === 'error').map((problem) => toMistake({ path, text, problem }));
  });
}

/** Helm reads a whole chart, and then its values files, even those in it. kustomize begins with the outermost kustomization. */
function sourceOf(files: Files, paths: readonly string[]): ProjectSource | undefined {
  const [chart] = paths.filter((path) => /[\\/]Chart\.yaml$/.test(path)).sort((a, b) => a.length - b.length);
  if (chart !== undefined) {
    const folder = files.resolve(chart, '..');
    const isValues = (path: string, at: number): boolean => {
      const [first] = namesBelow(files, folder, path) ?? [];
      return first === undefined || (paths.indexOf(path) < at && !chartParts.includes(first));
    };
    const valuesFiles = paths.filter((path, at) => isYaml(path) && isValues(path, at));
    return { type: 'chart', folder, release: nameOfPath(folder), valuesFiles };
  }
  const kustomization = paths.find((path) => toolOf(path, '') === 'kustomize');
  return kustomization === undefined
    ? undefined
    : { type: 'kustomization', folder: files.resolve(kustomization, '..') };
}

async function checkSource(
  source: ProjectSource,
  workspace: LanguageWorkspace,
  translate: Translate,
): Promise<CheckedSource> {
  const renderings = new Renderings(runTool, () => new Map());
  const checked = new CheckedSource(source, 'rendered:/1', { renderings, workspace: () => workspace, translate });
  checked.setRendering(await renderings.render(source));
  await checked.place();
  return checked;
}

type Checker = (path: string, text: string) => readonly Problem[];

/** Without a workspace, the chart's objects have been checked as they are rendered. */
function chartChecker(
  files: Files,
  folder: string,
  contents: Contents,
  workspace: LanguageWorkspace | undefined,
  translate: Translate,
): Checker {
  const nameOf = (path: string): string | undefined => namesBelow(files, folder, path)?.join('/');
  const inside = [...contents].flatMap(([path, bytes]) => {
    const name = nameOf(path);
    return name === undefined ? [] : [[name, bytes] as const];
  });
  const chart = openChart(new Map(inside), translate);
  const check = workspace && ((text: string) => findProblems(parseManifestFile(text), workspace.schema(), translate));
  return (path) => {
    const name = nameOf(path);
    return name === undefined ? [] : chart.problems(name, check);
  };
}

function fileChecker(contents: Contents, workspace: LanguageWorkspace, translate: Translate): Checker {
  for (const [path, bytes] of contents)
    if (isYaml(path) && bytes.length <= charactersMax) workspace.setText(localUriOf(path), decodeTextFile(bytes));
  return (path, text) => {
    const tool = toolOf(path, text);
    return tool === undefined
      ? workspace.problems(localUriOf(path))
      : findTextProblems(text, dialects[tool], translate);
  };
}

const isYaml = (path: string): boolean => /\.ya?ml$/.test(path);
const toolOf = (path: string, text: string): FileTool | undefined => toolOfFile(path.replaceAll('\\', '/'), () => text);

function toMistake({ path, text, problem: { range, code, message, fix } }: Finding): FileMistake {
  const [first = '', ...more] = message.split('\n');
  return {
    file: path,
    line: createTextFile(text).placeAt(range.start).line + 1,
    message: first,
    toolError: code === 'tool' || code === 'template' ? (more[0] ?? first) : undefined,
    fixTitle: fix?.title,
  };
}

import { setTimeout } from 'node:timers/promises';
import { type OutlineResult, structureRequests } from '../../src/editor/language/structure-requests.ts';
import { createTextFile, type Place } from '../../src/editor/language/text-file.ts';
import { type EditorSession, type Server, withEditorSession } from './editor-session.ts';
import { costRow, middleOf, type Row } from './row.ts';

const samples = 7;
const features = ['completion', 'hover', 'outline'] as const;
type Feature = (typeof features)[number];

interface TreeSymbol {
  readonly name: string;
  readonly children?: readonly TreeSymbol[];
}

/** Asks for the whole outline, and returns the names in it. */
type ReadOutline = (session: EditorSession) => Promise<readonly string[]>;

/**
 * Measures completion, hover and the outline in the middle of a file of Deployments: right after an edit, and once more
 * without one. A wrong or empty answer stops the benchmark. Both outlines have all levels, which is more than the
 * extension asks for in so long a file.
 */
export async function measureRequests(
  ours: Server,
  peer: Server | undefined,
  text: string,
  lines: number,
): Promise<Row[]> {
  const own = await withEditorSession(ours, text, (session) => timeRequests(session, text, readRows));
  const other = peer && (await withEditorSession(peer, text, (session) => timeRequests(session, text, readTree)));
  return [...own].map(([name, ms]) =>
    costRow(`${name}, ${lines.toLocaleString('en')} lines, beside yaml-language-server`, ms, 'ms', other?.get(name)),
  );
}

const readRows: ReadOutline = async ({ request, uri }) =>
  (await request<OutlineResult>(structureRequests.outline, { uri, rowsMax: Number.MAX_SAFE_INTEGER }))
    .flatMap(({ rows }) => rows)
    .map(([, , name]) => name);

const readTree: ReadOutline = async ({ request, uri }) => {
  const names: string[] = [];
  const add = ({ name, children = [] }: TreeSymbol): void => {
    names.push(name);
    children.forEach(add);
  };
  (await request<readonly TreeSymbol[]>('textDocument/documentSymbol', { textDocument: { uri } })).forEach(add);
  return names;
};

/** The median times in ms, by the name of their row. */
async function timeRequests(
  session: EditorSession,
  text: string,
  readOutline: ReadOutline,
): Promise<ReadonlyMap<string, number>> {
  const field = createTextFile(text).placeAt(text.indexOf('replicas: 3', text.length / 2));
  const portCount = text.split('containerPort').length - 1;
  const ask = async (method: string, position: Place): Promise<string> =>
    JSON.stringify(await session.request(`textDocument/${method}`, { textDocument: { uri: session.uri }, position }));
  const answers: Readonly<Record<Feature, () => Promise<boolean>>> = {
    completion: async () =>
      (await ask('completion', { ...field, line: field.line + 1 })).includes('"label":"strategy"'),
    hover: async () => /desired pods/.test(await ask('hover', { ...field, character: field.character + 1 })),
    outline: async () => (await readOutline(session)).filter((name) => name === 'containerPort').length === portCount,
  };
  /** Makes an edit, and waits until the server is idle again. */
  const edit = async (before: string, after: string, meanwhile?: () => Promise<void>): Promise<void> => {
    const checked = session.until(() => true);
    await session.replace(field, before, after);
    await meanwhile?.();
    await checked;
    await setTimeout(1000); // Drydock compares the manifests with each other after a pause
  };
  const times = new Map<string, readonly number[]>();
  const time = async (name: string, feature: Feature, startedMs: number): Promise<void> => {
    if (!(await answers[feature]())) throw new Error(`a server gave a wrong answer for ${feature}`);
    times.set(name, [...(times.get(name) ?? []), performance.now() - startedMs]);
  };
  await edit('replicas: 3', 'replicas: 3\n  '); // an empty line to complete in
  for (const feature of features)
    for (let sample = 1; sample <= samples; sample++) {
      const startedMs = performance.now();
      await edit('replicas: 3', `replicas: ${sample}`, () => time(`edit to ${feature}`, feature, startedMs));
      // VS Code keeps an outline until the next edit.
      if (feature !== 'outline') await time(`${feature} without an edit`, feature, performance.now());
    }
  return new Map([...times].map(([name, all]) => [name, middleOf(all)]));
}

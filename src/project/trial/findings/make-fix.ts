import { type Message, message } from '../../../base/index.ts';
import { decodeTextFile } from '../../../formats/index.ts';
import { type FindingFix, type ProjectSource, targetName } from '../../../formats/messages/index.ts';
import { changeFields } from '../../../editor/language/fixes/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { type RemedyEdit, shortFieldName } from '../../../why/index.ts';
import { withTexts } from '../../files/edited-files.ts';
import { sourcesOfFile } from '../../find/find-sources.ts';
import { listProjectFiles } from '../../files/project-files.ts';
import { type ChangedObject, createRender, findOtherSources, type FixHost, proveFix } from '../../origins/prove-fix.ts';
import { appliedObjectOf } from '../../run/run.ts';
import { findRoot } from '../../find/find-root.ts';
import type { FileTexts } from '../../origins/source-edits.ts';
import { addObject } from './add-object.ts';
import type { TriedProject } from './tried-project.ts';

/** Turns the changes of a remedy into edits at their origins. Undefined unless a new rendering proves all of them. */
export async function makeFix(
  project: TriedProject,
  { title, changes, added }: RemedyEdit,
): Promise<FindingFix | undefined> {
  const { files } = project.machine;
  const main = project.find(changes[0]?.object ?? added?.beside ?? { kind: '', name: '' });
  if (main === undefined) return undefined;
  const host: FixHost = { ...project.renderHost, changeFields, usersOf: async () => [] };
  const texts = new Map<string, string>();
  const extras: ChangedObject[] = [];

  for (const written of new Set(changes.map(({ object }) => project.find(object)))) {
    const own = changes.filter(({ object }) => project.find(object) === written);
    const wanted = written && { source: written.source, live: written.object, changes: own, applied: [] };
    const proven = wanted && (await proveFix({ ...host, files: withTexts(files, texts) }, wanted));
    if (proven === undefined) return undefined;
    for (const { file, after } of proven.edits) texts.set(file, after);
    extras.push(...proven.objects.filter((each) => each.changes.length > 0));
  }
  // A value that a database shares must not scale it too.
  if (extras.some((each) => each.changes.some(({ path }) => path.at(-1) === 'replicas'))) return undefined;

  const addition = added && (await addObject(project, texts, added));
  if (added !== undefined && addition === undefined) return undefined;
  if (addition !== undefined) texts.set(addition.file, addition.text);

  const edits = await Promise.all(
    [...texts].map(async ([file, after]) => ({ file, before: decodeTextFile(await files.read(file)), after })),
  );
  const object = addition && changes.length === 0 ? addition.object : appliedObjectOf(main.ref);
  const others = await describeOtherSources(project, host, main.source, texts);
  return { title, edits, object, sideEffects: [...extras.map(describeExtra), ...others] };
}

/** Names fields, and no values, because they may be a Secret's. */
function describeExtra({ before, changes }: ChangedObject): Message {
  const { kind = '', metadata } = before as unknown as KubernetesObject;
  const fields = changes.map(({ path }) => shortFieldName(path)).join(', ');
  return message('This also changes {0} of {1}.', fields, `${kind} ${metadata.name}`);
}

async function describeOtherSources(
  { machine, objects }: TriedProject,
  own: FixHost,
  source: ProjectSource,
  texts: FileTexts,
): Promise<readonly Message[]> {
  const listed = await listProjectFiles(machine.files, await findRoot(machine, source.folder), {
    skipsManifests: true,
  });
  const host = { ...own, usersOf: async (file: string) => sourcesOfFile(listed, file) };
  const render = createRender(host);
  const { inputs = [] } = (await render(source, new Map())) ?? {};
  const applied = [...new Set(objects.map((each) => each.source))];
  const others = await findOtherSources(host, render, { source, applied }, inputs, texts);
  return others.map((other) =>
    other.objects === undefined
      ? message('{0} uses the same file, and could no longer be rendered.', targetName(other.source))
      : message('{0} uses the same file, and changes too.', targetName(other.source)),
  );
}

// Adds what the inputs of the applied kustomizations and charts did to an answer. The editor asks in the same way.
import type { InputNote, SourcePlace } from '../../formats/index.ts';
import {
  type AppliedObject,
  type AppliedSource,
  isSameObject,
  type ProjectSource,
} from '../../formats/messages/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import {
  inputNoteReason,
  isProblem,
  blamedFieldOf,
  mayComeFrom,
  type Reason,
  withExplainingInput,
} from '../../why/index.ts';
import type { BlamedObject, JudgedInput } from '../../project/index.ts';
import { type HiddenNamespaces, isHiddenNamespace } from './hidden-paths.ts';

/** How the sources of the lab's objects are reached. */
export interface InputSources {
  /** Oldest first. */
  readonly applied: readonly AppliedSource[];
  readonly hidden: HiddenNamespaces;
  /** Renders a source as it is now. Empty if it can't be rendered. */
  judge(source: ProjectSource, problems: readonly BlamedObject[]): Promise<readonly JudgedInput[]>;
  /** `FILE:LINE` */
  show(place: SourcePlace): Promise<string>;
}

/** Which notes are wanted, beside those that explain a problem. */
export type NoteScope =
  | { readonly type: 'none' }
  | { readonly type: 'object'; readonly ref: ObjectRef }
  | {
      readonly type: 'namespace';
      /** Undefined: all namespaces. */
      readonly namespace: string | undefined;
      /** Undefined if the object was deleted. */
      findLive(object: AppliedObject): Promise<ObjectRef | undefined>;
    };

/** Each costs a rendering. */
const sourcesMax = 5;
const notesMax = 5;
/** So many objects of a source are tried, to find one that is still there. */
const lookupsMax = 3;
const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Pod'];

/** Puts each input that explains a problem into its reason, and appends the others as notes. Never rejects. */
export async function withInputNotes(
  reasons: readonly Reason[],
  scope: NoteScope,
  sources: InputSources,
): Promise<readonly Reason[]> {
  const result = [...reasons];
  const notes: Reason[] = [];
  const problems = reasons.flatMap((reason, index) =>
    isProblem(reason) ? [{ index, blamed: blamedObjectOf(reason) }] : [],
  );
  const problemsOf = ({ objects }: AppliedSource) =>
    problems.filter(({ blamed }) => objects.some((each) => isSameObject(each, blamed.object)));
  const usable = sources.applied
    .filter(
      ({ source, objects }) =>
        source.type !== 'manifests' && !objects.some(({ namespace }) => isHiddenNamespace(sources.hidden, namespace)),
    )
    .toReversed();
  const chosen = new Set([
    ...usable.filter((each) => problemsOf(each).length > 0),
    ...usable.filter(({ objects }) => objects.some((each) => isInScope(each, scope))),
  ]);

  for (const applied of [...chosen].slice(0, sourcesMax)) {
    const own = problemsOf(applied);
    const blamed = own.map((each) => each.blamed);
    // Without the notes, the answer is still true.
    for (const { note, explains } of await sources.judge(applied.source, blamed).catch(() => [])) {
      const place = await sources.show(note.place);
      for (const { index } of own.filter((_, at) => explains.includes(at)))
        result[index] = withExplainingInput(result[index] as Reason, note, place);
      const object = explains.length === 0 && notes.length < notesMax && (await objectOfNote(note, applied, scope));
      const reason = object && inputNoteReason(note, object, place);
      if (reason) notes.push(reason);
    }
  }
  return [...result, ...notes];
}

/** What `judge` needs to know of a problem. */
export function blamedObjectOf(reason: Reason): BlamedObject {
  const { object, field } = blamedFieldOf(reason) ?? { object: reason.writtenAs ?? reason.object, field: [] };
  const { kind, name, namespace } = object;
  return { object: { kind, name, namespace }, field, hasRivals: mayComeFrom(reason, 'added-container') };
}

function isInScope(object: AppliedObject, scope: NoteScope): boolean {
  if (scope.type === 'object') return isSameObject(object, scope.ref);
  return scope.type === 'namespace' && (scope.namespace ?? object.namespace) === object.namespace;
}

/** The live object under which a note is shown: the one that it names, or else a workload of its source. */
async function objectOfNote(
  note: InputNote,
  { objects }: AppliedSource,
  scope: NoteScope,
): Promise<ObjectRef | undefined> {
  const isNamed = ({ kind, name }: AppliedObject): boolean => kind === note.object?.kind && name === note.object.name;
  const rank = (object: AppliedObject): number => (isNamed(object) ? 0 : workloadKinds.includes(object.kind) ? 1 : 2);
  const isAboutOneObject = note.type === 'patch-adds-container' || note.fields !== undefined;
  const candidates = objects
    .filter((object) => isInScope(object, scope) && (!isAboutOneObject || isNamed(object)))
    .sort((a, b) => rank(a) - rank(b));
  if (scope.type !== 'namespace') return scope.type === 'object' && candidates.length > 0 ? scope.ref : undefined;
  for (const candidate of candidates.slice(0, lookupsMax)) {
    const live = await scope.findLive(candidate).catch(() => undefined);
    if (live !== undefined) return live;
  }
  return undefined;
}

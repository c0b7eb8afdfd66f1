import path from 'node:path';
import * as vscode from 'vscode';
import type { SourcePlace } from '../../../../formats/index.ts';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import { refKey } from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import type { LiveOrigin } from '../../../../project/index.ts';
import { blamedObjectOf, type HiddenNamespaces, type InputSources } from '../../../../tools/why/index.ts';
import { type Disposable, DisposableStore, Emitter, type Listen } from '../../../../base/index.ts';
import {
  type FieldPath,
  isProblem,
  liveFieldOf,
  type ManifestField,
  shownFieldOf,
  type Reason,
} from '../../../../why/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { findManifest } from '../../editing/manifests/find-manifest.ts';
import type { SourceTools } from '../../editing/targets/source-of-object.ts';
import { afterPause } from '../../ui/after-pause.ts';
import { fileUri } from '../../ui/local-files.ts';
import { readUserText } from '../../ui/user-text.ts';
import { inputSourcesOf, showPlace } from './input-sources.ts';
import { sourceOfLive } from './live-source.ts';
import { type ManifestPlace, readManifestPlace } from './quote-file.ts';

/** The places of the fields that reasons speak of. Looks only for those that somebody reads. */
export interface ManifestPlaces extends Disposable {
  /** The place, if it was found. */
  of(reason: Reason): ManifestPlace | undefined;
  /** Looks for the place, and again whenever a manifest changes. */
  find(reason: Reason): void;
  /** The origin of a field as it is now. Of a composed string, the part that its reason blames. */
  originOf(field: ManifestField): Promise<SourcePlace | undefined>;
  /** What `withInputNotes` needs. */
  inputSources(session: ClusterSession, hidden: HiddenNamespaces): Promise<InputSources>;
  readonly onDidChange: Listen<void>;
}

interface Wanted extends ManifestField {
  readonly reason: Reason | undefined;
  /** Found once, because that may render all kustomizations. */
  source?: Promise<ProjectSource | undefined> | undefined;
  place?: ManifestPlace | undefined;
}

interface PlaceTools extends SourceTools {
  readonly chosen: Pick<ChosenCluster, 'session'>;
}

/** So many places are kept up to date. The oldest is forgotten first. */
const placesMax = 20;
/** The pause after the last change of a file. */
const pauseMs = 500;

/** Creates the list. The language server reads the manifests. */
export function createManifestPlaces(tools: PlaceTools): ManifestPlaces {
  const disposables = new DisposableStore();
  const changes = disposables.add(new Emitter<void>());
  const all = new Map<string, Wanted>();

  const look = async (wanted: Wanted) => {
    const place = await findPlace(tools, wanted);
    const isSame = JSON.stringify(place) === JSON.stringify(wanted.place);
    wanted.place = place;
    if (!isSame) changes.fire();
  };
  const lookAgain = disposables.add(
    afterPause(pauseMs, async () => {
      for (const wanted of all.values()) await look(wanted).catch(() => undefined); // the next change tries again
    }),
  ).soon;
  disposables.add(
    vscode.workspace.onDidChangeTextDocument(({ document: { languageId }, contentChanges }) => {
      if (['yaml', 'helm'].includes(languageId) && contentChanges.length > 0) lookAgain();
    }),
  );
  const files = disposables.add(vscode.workspace.createFileSystemWatcher('**/*.{yaml,yml,tpl}'));
  for (const changed of [files.onDidCreate, files.onDidChange, files.onDidDelete]) disposables.add(changed(lookAgain));
  return {
    onDidChange: changes.event,
    of(reason) {
      const wanted = shownFieldOf(reason);
      return wanted && all.get(keyOf(wanted))?.place;
    },
    find(reason) {
      const wanted = shownFieldOf(reason);
      if (wanted === undefined) return;
      // The object may have been applied again since the last look.
      const entry = { ...wanted, reason, place: all.get(keyOf(wanted))?.place };
      all.set(keyOf(wanted), entry);
      if (all.size > placesMax) all.delete(all.keys().next().value ?? '');
      void look(entry).catch(() => undefined); // without the place, the reason is still true
    },
    originOf: async (field) =>
      (await findPlace(tools, { ...field, reason: all.get(keyOf(field))?.reason }))?.origin?.start,
    inputSources: (session, hidden) => inputSourcesOf(session, tools.language, hidden),
    dispose: () => disposables.dispose(),
  };
}

/** A base or a template with the object's name may not have the value, so only its rendering can name a place. */
async function findPlace(tools: PlaceTools, wanted: Wanted): Promise<ManifestPlace | undefined> {
  const {
    language,
    chosen: { session },
  } = tools;
  const { object, field, reason } = wanted;
  wanted.source ??= session && sourceOfLive(tools, session, object);
  const source = await wanted.source;
  const live = session && source && (await unlessGone(session.get(object)));
  if (source !== undefined && live !== undefined) {
    // The language server needs no values of a Secret.
    const shown = { ...(object.kind === 'Secret' ? { metadata: object } : live), kind: object.kind };
    const origin = await language.liveOrigin({
      source,
      field: reason === undefined ? { live: shown, path: field } : liveFieldOf(reason, wanted, shown),
    });
    if (origin !== null)
      return {
        ...(await placeOfOrigin(origin, field, shown)),
        inputs: await explainingInputs(language, source, reason),
      };
    if (source.type !== 'manifests') return undefined;
  }

  const file = await findManifest(language, object, session?.credentials.namespace ?? 'default');
  if (file?.manifest.body === undefined) return undefined;
  const [found] = await language.explain(file.text, file.manifest.index, [{ field: bracketPath(field), message: '' }]);
  const written = { fileName: path.basename(file.uri.path), text: file.text, body: file.manifest.body };
  return found && readManifestPlace(written, field, found.range);
}

async function explainingInputs(
  language: PlaceTools['language'],
  source: ProjectSource,
  reason: Reason | undefined,
): Promise<NonNullable<ManifestPlace['inputs']>> {
  if (source.type === 'manifests' || reason === undefined || !isProblem(reason)) return [];
  const judged = await language.judgeInputs({ source, problems: [blamedObjectOf(reason)] });
  return judged
    .filter(({ explains }) => explains.length > 0)
    .map(({ note }) => ({ note, name: showPlace(note.place) }));
}

async function placeOfOrigin(
  { places, isMissing }: LiveOrigin,
  field: FieldPath,
  live: object,
): Promise<ManifestPlace> {
  const [{ file, line, column }] = places;
  const text = await readUserText(fileUri(file)).catch(() => '');
  const start = { line: line - 1, character: column - 1 };
  const written = { fileName: path.basename(file), text, body: isMissing ? {} : live };
  const names = places.map(showPlace);
  return {
    ...readManifestPlace(written, field, { start, end: start }),
    origin: { start: places[0], names, isMissing },
  };
}

/** A path as the API server writes it: [spec][containers][0]. The name stands for the whole object. */
export const bracketPath = (parts: FieldPath = []): string =>
  (parts.length === 0 ? ['metadata', 'name'] : parts).map((part) => `[${part}]`).join('');

const keyOf = ({ object, field }: ManifestField) => `${refKey(object)} ${bracketPath(field)}`;

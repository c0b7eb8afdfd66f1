import path from 'node:path';
import { type Disposable, jsonEqual } from '../../../../base/index.ts';
import { hasReason, type KubernetesObject, type StatefulSet, StatusError } from '../../../../kubernetes/api/index.ts';
import { type LessonState, type LessonStep, readSceneManifests } from '../../../lessons/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { ChangeCheck } from '../../cluster/apply/change-check.ts';
import { sendManifest, type Target } from '../../../../project/apply/send/index.ts';
import { type DriftedFile, findDrift } from '../project/drift.ts';

/** What `UnappliedFiles` reads. Paths are relative to the lesson's folder. */
export interface UnappliedFilesOptions {
  readonly session: ClusterSession;
  state(): LessonState;
  /** The learner's copy, as it is on disk. */
  readSaved(file: string): Promise<string>;
  /** The file as the lesson ships it. */
  readOriginal(file: string): Promise<string>;
  onChange(): void;
}

/** A saved file that the API server refuses only because it changes an immutable field of this object. */
export interface ImmutableChange {
  /** Without its folder. */
  readonly file: string;
  readonly kind: string;
  readonly name: string;
  /** Absent for the lesson's own namespace, and for an object without one. */
  readonly namespace?: string;
  /** Deleting the object can delete data that the file does not bring back. */
  readonly holdsData: boolean;
}

/**
 * Kubernetes has no reason of its own for an immutable field, only wordings such as "field is immutable", "pod updates
 * may not change fields other than …" and "cannot change roleRef".
 */
const immutableWording =
  /is immutable|updates to .* are forbidden|may not (?:change|be changed|add or remove containers)|cannot change/;
const kindsWithData = ['PersistentVolumeClaim', 'PersistentVolume', 'CustomResourceDefinition'];

/** Files are polled, because a terminal's editor saves them too. */
const pollMs = 1000;
const manifestsMax = 50;

/** A file with changes that are not applied, or else one whose object was changed in the cluster. */
interface Finding {
  readonly file: string;
  readonly drift?: Omit<DriftedFile, 'file'>;
  readonly immutable?: Omit<ImmutableChange, 'file'>;
}

/** Follows which files the learner has saved for the open step but not applied, and which of a milestone's have drifted. */
export class UnappliedFiles implements Disposable {
  private readonly options: UnappliedFilesOptions;
  private readonly checks = new Map<string, ChangeCheck>();
  /** The last dry run of each manifest, with the text and the object's version for which it holds. */
  private readonly dryRuns = new Map<string, { readonly input: string; readonly isImmutable: boolean }>();
  private latest: readonly Finding[] = [];
  /** Found twice in a row, so that an apply right after the save shows no notice. */
  private confirmed: readonly Finding[] = [];
  private timer: Disposable | undefined;

  constructor(options: UnappliedFilesOptions) {
    this.options = options;
    this.schedule();
  }

  /** The files' names, without their folders. */
  get names(): readonly string[] {
    return filesToApply(this.options.state())
      .filter((file) => this.confirmed.some((found) => found.file === file && found.drift === undefined))
      .map((file) => path.posix.basename(file));
  }

  /** Those of `names` that can't be applied while their object exists. */
  get immutableChanges(): readonly ImmutableChange[] {
    const files = filesToApply(this.options.state());
    return this.confirmed.flatMap(({ file, immutable }) =>
      immutable && files.includes(file) ? { file: path.posix.basename(file), ...immutable } : [],
    );
  }

  /** Also in a finished step, because the next milestone builds on the files. */
  get drifted(): readonly DriftedFile[] {
    const files = milestoneFiles(this.options.state());
    return this.confirmed.flatMap(({ file, drift }) =>
      drift && files.includes(file) ? { file: path.posix.basename(file), ...drift } : [],
    );
  }

  dispose(): void {
    this.timer?.dispose();
    this.timer = undefined;
  }

  private schedule(): void {
    this.timer = this.options.session.clock.schedule(pollMs, () => void this.poll());
  }

  private async poll(): Promise<void> {
    const found: Finding[] = [];
    // The editor reports a file that can't be read or parsed.
    for (const file of filesToApply(this.options.state())) {
      const finding = await this.findUnapplied(file).catch(() => undefined);
      if (finding !== undefined) found.push(finding);
    }
    for (const file of milestoneFiles(this.options.state())) {
      if (found.some((unapplied) => unapplied.file === file)) continue;
      const drift = await this.driftOf(file).catch(() => undefined);
      if (drift !== undefined) found.push({ file, drift });
    }
    if (this.timer === undefined) return;

    const before = this.confirmed;
    this.confirmed = found.filter((finding) => this.latest.some((last) => jsonEqual(last, finding)));
    this.latest = found;
    this.schedule();
    if (!jsonEqual(before, this.confirmed)) this.options.onChange();
  }

  private async findUnapplied(file: string): Promise<Finding | undefined> {
    const text = await this.options.readSaved(file);
    if (text === (await this.options.readOriginal(file))) return undefined;

    let finding: Finding | undefined;
    for (const [index, { body }] of readSceneManifests(text, file).slice(0, manifestsMax).entries()) {
      const key = `${file} ${index}`;
      if (!(await this.differs(key, text, body))) continue;
      const immutable = await this.findImmutable(key, text, body);
      if (immutable !== undefined) return { file, immutable };
      finding = { file };
    }
    return finding;
  }

  private async findImmutable(key: string, text: string, body: KubernetesObject): Promise<Finding['immutable']> {
    const { session, state } = this.options;
    const lessonNamespace = state().lesson.namespace;
    const resource = session.discovery.ofKind(body.apiVersion ?? '', body.kind ?? '');
    if (resource === undefined) return undefined;
    const namespace = resource.namespaced ? (body.metadata.namespace ?? lessonNamespace) : undefined;
    const live = session.objects.informer(resource).lister.get(namespace, body.metadata.name);
    if (live === undefined || live.metadata.deletionTimestamp !== undefined) return undefined;

    const input = `${live.metadata.resourceVersion} ${text}`;
    if (this.dryRuns.get(key)?.input !== input) {
      const isImmutable = await changesImmutableField(session, { resource, namespace, body });
      if (isImmutable === undefined) return undefined; // the next poll asks again
      this.dryRuns.set(key, { input, isImmutable });
    }
    if (!this.dryRuns.get(key)?.isImmutable) return undefined;
    return {
      kind: resource.kind,
      name: live.metadata.name,
      ...(namespace !== undefined && namespace !== lessonNamespace && { namespace }),
      holdsData: holdsData(resource.kind, live),
    };
  }

  private async driftOf(file: string): Promise<Finding['drift']> {
    const { session, state } = this.options;
    for (const { body } of readSceneManifests(await this.options.readSaved(file), file).slice(0, manifestsMax)) {
      const { name, namespace = state().lesson.namespace } = body.metadata;
      const resource = session.discovery.ofKind(body.apiVersion ?? '', body.kind ?? '');
      const live = resource && session.objects.informer(resource).lister.get(namespace, name);
      const field = live && live.apiVersion === body.apiVersion && findDrift(session, body, live);
      if (field) return { object: `${body.kind} ${name}`, field };
    }
    return undefined;
  }

  /** Compares as the line above a manifest does, so a later change by a controller does not count. */
  private async differs(key: string, text: string, body: KubernetesObject): Promise<boolean> {
    const { session, state } = this.options;
    const { name, namespace = state().lesson.namespace } = body.metadata;
    const resource = session.discovery.ofKind(body.apiVersion ?? '', body.kind ?? '');
    if (resource === undefined || !name) return false;
    const { hasSynced, lister } = session.objects.informer(resource);
    const object = lister.get(resource.namespaced ? namespace : undefined, name);
    if (object === undefined) return hasSynced;

    const check = this.checks.get(key) ?? new ChangeCheck(session.clock, () => undefined);
    this.checks.set(key, check);
    await check.update({ session, resource, object, text, readBody: async () => body });
    return check.hasChanges;
  }
}

/**
 * False if the manifest has another mistake too: after a deletion, it could not be created either. Undefined if the
 * server gives no verdict.
 */
async function changesImmutableField(session: ClusterSession, target: Target): Promise<boolean | undefined> {
  try {
    // Checks ignore a dry run without a command, so this does not count as the learner's request.
    await sendManifest(session, target, { dryRun: 'All', force: true });
    return false;
  } catch (error) {
    const isRefusal = error instanceof StatusError && error.code < 500;
    if (!isRefusal) return undefined;
    const causes = hasReason(error, 'Invalid') ? (error.status.details?.causes ?? []) : [];
    return causes.length > 0 && causes.every(({ message = '' }) => immutableWording.test(message));
  }
}

function holdsData(kind: string, live: KubernetesObject): boolean {
  if (kind !== 'StatefulSet') return kindsWithData.includes(kind);
  return (live as StatefulSet).spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';
}

function filesToApply(state: LessonState): readonly string[] {
  const { lesson, step, progress, scene } = state;
  if (scene !== 'set' || progress.doneSteps.includes(step.id)) return [];
  return lesson.milestone === undefined ? step.files.filter((file) => appliesFile(step, file)) : milestoneFiles(state);
}

/** A milestone's trial tests the whole app, so the files of its earlier steps count too. */
function milestoneFiles({ lesson, step, progress, scene }: LessonState): readonly string[] {
  if (lesson.milestone === undefined || scene !== 'set' || progress.isCleanedUp) return [];
  const reached = lesson.steps.slice(0, lesson.steps.findIndex(({ id }) => id === step.id) + 1);
  return [...new Set(reached.flatMap(({ files }) => files))];
}

/** False for a file that goes through Helm, Kustomize or git, or into another namespace or cluster. */
function appliesFile({ commands }: LessonStep, file: string): boolean {
  return commands
    .filter(({ run }) => /\bkubectl (?:apply|create|replace) /.test(run))
    .filter(({ run }) => !/ (?:-n|--namespace|--context|--dry-run)\b/.test(run))
    .flatMap(({ run }) => [...run.matchAll(/ -f (\S+)/g)])
    .some(([, named = '']) => `${file}/`.startsWith(path.posix.join(named, '/')));
}

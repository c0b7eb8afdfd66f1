import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { inEnglish } from '../../src/base/index.ts';
import type { LabSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { withRepositoryPath } from '../../src/editor/extension/course/scene/lesson-repository.ts';
// Not from index.ts: esbuild does not start a lazily loaded module that a browser's player reaches through `export *`.
import { createLanguageWorkspace } from '../../src/editor/language/workspace.ts';
import { loadApiSchema } from '../../src/editor/language/schema/api-schema.ts';
import { type Lesson, type LessonSummary, readSceneManifests, valueAt } from '../../src/editor/lessons/index.ts';
import type { ObjectRef } from '../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../src/kubernetes/client/index.ts';
import { stateOf } from '../../src/why/index.ts';
import { reasonsIn } from '../../test/support/ask-why.ts';
import { isRepeatable } from '../../src/editor/extension/course/player/player.ts';
import { inquiryMs } from './learner.ts';
import { until } from './until.ts';
import type { Terminal } from './terminal.ts';

/** Where a summary is tried: the cluster as the lesson's last step has left it, and a terminal in `folder`. */
export interface SummaryContext {
  readonly cluster: LabSession;
  readonly lesson: Lesson;
  readonly terminal: Terminal;
  readonly folder: string;
}

const schema = loadApiSchema();

/** Throws if the editor would underline anything in the summary's file. */
export function assertNoDiagnostics({ file }: LessonSummary): void {
  if (file === undefined) return;
  const workspace = createLanguageWorkspace(schema, inEnglish);
  workspace.setText(file.name, file.content);
  const messages = workspace.problems(file.name).map(({ message }) => message);
  assert(messages.length === 0, `summary.yaml: the editor finds problems in ${file.name}: ${messages.join(' ')}`);
}

/**
 * Saves the summary's file and runs its commands. The objects of a manifest have to become healthy after the command
 * that applies it, and are deleted at the end. Rejects with what did not hold.
 */
export async function trySummary({ file, commands }: LessonSummary, context: SummaryContext): Promise<void> {
  if (file !== undefined)
    await writeFile(path.join(context.folder, file.name), withRepositoryPath(`${file.content}\n`, context.folder));
  const objects = objectsOf(file, context.lesson.namespace);
  const applies = (line: string) =>
    /^kubectl .*\b(apply|create) /.test(line) && line.includes(file?.name ?? '') && !line.includes('--dry-run');
  const lines = commands.map(({ run }) => run);
  if (objects.length > 0 && !lines.some(applies)) lines.unshift(`kubectl apply -f ${file?.name}`);
  const applying = lines.findIndex(applies);
  for (const [index, line] of lines.entries()) {
    await runCommand(context.terminal, line);
    if (index === applying) for (const object of objects) await waitUntilHealthy(context.cluster, object);
  }
  if (objects.length > 0 && !lines.some((line) => line.startsWith(`kubectl delete -f ${file?.name}`)))
    await runCommand(context.terminal, `kubectl delete -f ${file?.name} --ignore-not-found --wait=false`);
}

/** A Dockerfile or a Compose file has no objects. */
function objectsOf(file: LessonSummary['file'], namespace: string): readonly ObjectRef[] {
  if (file === undefined || !/^(apiVersion|kind):/m.test(file.content)) return [];
  return readSceneManifests(file.content, file.name).map(({ body: { apiVersion = '', kind = '', metadata } }) => ({
    apiVersion,
    kind,
    name: metadata.name,
    namespace: metadata.namespace ?? namespace,
  }));
}

/** A command that only reads is retried, because it may need a pod that the one before it has started. */
function runCommand(terminal: Terminal, line: string): Promise<void> {
  const problem = `"${line}" fails`;
  const succeeds = async () => {
    const { output, hasFailed } = await terminal.run({ run: line });
    assert(!hasFailed || isRepeatable(line, output), problem);
    return !hasFailed;
  };
  return until(() => problem, succeeds, inquiryMs);
}

/** Goes by the state that the graph shows. Fails at once for a pod with an error. */
function waitUntilHealthy(cluster: LabSession, ref: ObjectRef): Promise<void> {
  let state = 'not found';
  const problem = () => `${ref.kind} ${ref.name} does not become healthy: ${state}`;
  const isHealthy = async () => {
    const object = await unlessGone(cluster.get(ref));
    if (object === undefined) return false;
    const { health, text } = stateOf(object, ref.kind);
    state = text;
    assert(ref.kind !== 'Pod' || health !== 'error', problem());
    const isWorkload = valueAt(object, 'spec.template') !== undefined;
    if (health !== 'none' || isWorkload) return health === 'ok';
    // A Service, an Ingress or a policy has no state of its own, so *Why?* is asked about it.
    const reasons = await reasonsIn(cluster, ref.namespace ?? '', false);
    state = reasons.find((reason) => reason.object.uid === object.metadata.uid)?.id ?? '';
    return state === '';
  };
  return until(problem, isHealthy, inquiryMs);
}

import assert from 'node:assert/strict';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { DisposableStore, inEnglish, messageOf, say } from '../../src/base/index.ts';
import type { LabSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { lessonKubeconfig } from '../../src/editor/extension/course/scene/lesson-files.ts';
import { createLessonReach } from '../../src/editor/extension/course/scene/lesson-reach.ts';
import { createLessonScene } from '../../src/editor/extension/course/scene/lesson-scene.ts';
import {
  adviceOf,
  hasNoOpenStep,
  type LessonScene,
  type LessonSession,
  noProgress,
  rightAnswersOf,
  startLessonSession,
} from '../../src/editor/lessons/index.ts';
import { getField, parsePath, withFields } from '../../src/editor/practice/fields.ts';
import { type Action, type Exercise, needsOwnLab } from '../../src/editor/practice/index.ts';
import { readManifestDocuments, readTypedLine, toYaml } from '../../src/formats/index.ts';
import { runHere } from '../../test/support/run-here.ts';
import { GraphCheck } from './true-graph/graph-check.ts';
import { until } from './until.ts';
import { runOnNode } from '../../src/editor/extension/cluster/connection/run-command.ts';

/** An exercise that is open in a lab, as its learner has it. */
export interface Attempt {
  readonly cluster: LabSession;
  readonly session: LessonSession;
  /** Makes the moves. Rejects if a command keeps failing. */
  act(actions: readonly Action[]): Promise<void>;
  /** Makes one move once. Resolves with its output, or with undefined if it fails. */
  tryOnce(action: Action): Promise<string | undefined>;
  /** Writes the answers that have been printed so far. */
  writeAnswers(): void;
  /** Makes the moves, and writes the answers that they print. Repeats the last one until all are printed. */
  solve(actions: readonly Action[]): Promise<void>;
  /** Repeats a command until it prints this. */
  expectOutput(command: string, wanted: RegExp): Promise<void>;
  /** Rejects if the exercise is not solved within a minute. */
  expectSolved(what: string): Promise<void>;
  /** Rejects if the exercise is solved within this time, or by a whole evaluation after it. */
  expectUnsolved(what: string, waitMs: number): Promise<void>;
  /** Waits until a keep tells the learner what has to stay. Rejects if the exercise is solved first. */
  expectAdvice(what: string): Promise<void>;
  /** Waits until the graph is true, as it would be drawn with no cause hidden. */
  expectTrueGraph(what: string): Promise<void>;
}

const retryMs = 700;

/** Sets an exercise's scene in a namespace of its own, lets `play` work on it, and deletes it. home: a new folder. */
export async function attempt(
  cluster: LabSession,
  { code, lesson, files, skills }: Exercise,
  home: string,
  play: (open: Attempt) => Promise<void>,
): Promise<void> {
  await mkdir(home);
  for (const [file, text] of files) await writeIn(home, file, text);
  const store = new DisposableStore();
  const places = { cliPath: '', folder: home, onLog: () => undefined };
  const scene = store.add(createLessonScene(cluster, lesson, home, places));
  const [reach, { client, clock }] = [createLessonReach(cluster), cluster];
  const session = store.add(startLessonSession({ lesson, progress: noProgress, client, scene, reach, clock }));
  const kubeconfig = await lessonKubeconfig(home, lesson.namespace, cluster.kubeconfigPath);
  const terminal = { cluster, transcript: '', cwd: home, env: { HOME: path.dirname(home), KUBECONFIG: kubeconfig } };
  try {
    await until(
      () => 'the scene is not set',
      () => session.state.scene !== 'setting',
    );
    assert.ifError(session.state.scene === 'set' ? undefined : session.state.scene);
    await play(createAttempt(session, scene, terminal));
  } catch (error) {
    const pods = await runHere(['kubectl', 'get', 'pods'], terminal);
    const lines = [
      `${code} (${skills.join(', ')}): ${messageOf(error)}`,
      terminal.transcript.slice(-1500),
      pods.output,
    ];
    throw new Error(lines.join('\n'));
  } finally {
    store.dispose();
    if (!needsOwnLab(lesson)) await scene.clear();
  }
}

async function writeIn(folder: string, file: string, text: string): Promise<void> {
  await mkdir(path.dirname(path.join(folder, file)), { recursive: true });
  await writeFile(path.join(folder, file), text);
}

interface Terminal {
  readonly cluster: LabSession;
  transcript: string;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

function createAttempt(session: LessonSession, scene: LessonScene, terminal: Terminal): Attempt {
  const isSolved = () => hasNoOpenStep(session.state.lesson, session.state.progress);
  const advice = () => adviceOf(session.state.step, session.state.results);
  const gaps = () => {
    const { step, results } = session.state;
    const open = step.checks.filter(({ id }) => results.get(id)?.passed !== true);
    return [...open, ...advice()].map(({ id, text }) => {
      const missing = results.get(id)?.missing;
      return `${id}: ${missing ? say(missing, inEnglish) : text}`;
    });
  };
  const act = async (actions: readonly Action[]) => {
    for (const action of actions.flatMap(lineByLine)) {
      const succeeds = () => runAction(action, terminal);
      await until(() => `${JSON.stringify(action)} fails`, succeeds, retryMs); // a script is faster than pods start
    }
  };
  return {
    cluster: terminal.cluster,
    session,
    act,
    async tryOnce(action) {
      const start = terminal.transcript.length;
      return (await runAction(action, terminal)) ? terminal.transcript.slice(start).replace(/^.*\n/, '') : undefined;
    },
    writeAnswers: () => void writeAnswers(session, scene, terminal),
    async solve(actions) {
      await act(actions);
      const last = actions.at(-1) ?? '';
      const isAnswered = async () => {
        if (writeAnswers(session, scene, terminal)) return true;
        await runAction(last, terminal);
        return false;
      };
      await until(() => 'no command prints the answer', isAnswered, retryMs);
    },
    async expectOutput(command, wanted) {
      let output = '';
      const prints = async (): Promise<boolean> => {
        const own = { ...terminal, transcript: '' };
        await runAction(command, own);
        output = own.transcript.replace(/^.*\n/, '');
        return wanted.test(output);
      };
      await until(() => `${command} should print ${wanted}, but prints: ${output}`, prints, 3 * retryMs);
    },
    expectSolved: (what) => until(() => [`${what} does not count`, ...gaps()].join('\n'), isSolved),
    async expectUnsolved(what, waitMs) {
      await terminal.cluster.clock.sleep(waitMs);
      await session.evaluated();
      assert(!isSolved(), `${what} counts as solved`);
    },
    async expectTrueGraph(what) {
      const check = new GraphCheck(terminal.cluster);
      await check.oracle.listed;
      await check.expectTrue(what).finally(() => check.dispose());
    },
    async expectAdvice(what) {
      await until(
        () => [`${what} meets no keep`, ...gaps()].join('\n'),
        () => isSolved() || advice().length > 0,
      );
      assert(!isSolved(), `${what} counts as solved`);
    },
  };
}

/** A line that fails is tried again, and those before it must not run twice. */
const lineByLine = (action: Action): readonly Action[] =>
  typeof action !== 'string' && 'run' in action ? [action.run].flat().map((run) => ({ ...action, run })) : [action];

async function runNodeAction(action: Extract<Action, { ssh: string }>, terminal: Terminal): Promise<boolean> {
  const line =
    'run' in action
      ? [action.run].flat().at(-1)
      : terminal.transcript.split('\n').findLast((printed) => printed.startsWith(action.paste));
  assert(line !== undefined, `${JSON.stringify(action)} has no line to type`);
  terminal.transcript += `$ ssh ${action.ssh} ${line}\n`;
  try {
    terminal.transcript += await runOnNode(terminal.cluster, action.ssh, line);
    return true;
  } catch (error) {
    terminal.transcript += `${messageOf(error)}\n`;
    return false;
  }
}

/** Resolves with true if the command has succeeded. */
async function runAction(action: Action, terminal: Terminal): Promise<boolean> {
  if (typeof action !== 'string' && 'ssh' in action) return runNodeAction(action, terminal);
  if (typeof action !== 'string' && 'write' in action)
    return writeIn(terminal.cwd, action.write, action.text).then(() => true);
  if (typeof action !== 'string' && 'apply' in action)
    await writeFile(path.join(terminal.cwd, 'task.yaml'), toYaml(action.apply));
  const line =
    typeof action === 'string'
      ? action
      : 'apply' in action
        ? 'kubectl apply -f task.yaml'
        : `kubectl edit ${action.edit}`;
  const [command, next] = readTypedLine(line);
  assert(command?.redirections.length === 0 && next === undefined, `this line needs a shell: ${line}`);
  const edit = async (file: string) => {
    const [object] = readManifestDocuments(await readFile(file, 'utf8'));
    assert(typeof action !== 'string' && 'edit' in action && typeof object === 'object' && object !== null);
    const replaced = (field: string, old: string, now: string) => ({
      [field]: String(getField(object, parsePath(field))).replace(old, () => now),
    });
    const fields = 'set' in action ? action.set : replaced(action.in, action.replace, action.with);
    await writeFile(file, toYaml(withFields(object, fields)));
  };
  const { exitCode, output } = await runHere(command.words, { ...terminal, edit });
  terminal.transcript += `$ ${line}\n${output}`;
  return exitCode === 0;
}

/** Returns false if the terminal does not show an answer yet. */
function writeAnswers(session: LessonSession, scene: LessonScene, { transcript }: Terminal): boolean {
  const output = transcript.replace(/^\$ .*$/gm, '');
  return session.state.step.checks.every((check) => {
    if (check.kind !== 'answer') return true;
    const isHere = ({ metadata }: { metadata: { namespace?: string } }) =>
      (metadata.namespace ?? check.namespace) === check.namespace;
    const view = { list: () => [...scene.informerOf(check.resource).lister.list(isHere)] };
    const answer = rightAnswersOf(check, view).find((one) => output.includes(one));
    if (answer !== undefined) session.write(check.id, answer);
    return answer !== undefined;
  });
}

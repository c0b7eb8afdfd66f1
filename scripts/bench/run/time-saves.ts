import { statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { timeOfLine } from './log-observer.ts';
import { firstVersion, type Project, savedFileOf, serverSource } from './project.ts';
import { waitForQuiet } from './wait-for-quiet.ts';
import type { Watcher } from './watchers.ts';

/** A tool with its own copy of the project. */
export interface Side {
  readonly project: Project;
  readonly watcher: Watcher;
}

/** A run ends, and removes old builds, when its app has kept running for 2 s. Until then it only looks quiet. */
const aftermathMs = 2000;
/** These rounds load code, and are not counted. */
const warmUpRounds = 2;

let saveCount = 0;

/** Waits until all apps run, and then saves a few times for each side. */
export async function warmUp(session: ClusterSession, sides: readonly Side[]): Promise<void> {
  for (const { project } of sides)
    for (const app of project.apps) await timeOfLine(session, project.namespace, app, firstVersion);
  for (let round = 0; round < warmUpRounds; round++)
    for (const side of sides) await timeSave(session, side, async () => undefined);
}

/** Saves a file for each side in turn. Resolves with each side's times until the new pod's first log line, in ms. */
export async function timeSaves(session: ClusterSession, sides: readonly Side[], rounds: number): Promise<number[][]> {
  const samples = new Map(sides.map((side) => [side, [] as number[]]));
  let busyCount = 0;
  for (let round = 0; round < rounds; round++) {
    for (const [side, times] of samples) {
      const aftermath = sleep(aftermathMs);
      const ms = await timeSave(session, side, async () => {
        await aftermath;
        if (!(await waitForQuiet())) busyCount++;
      });
      times.push(Math.round(ms));
    }
  }
  if (busyCount > 0) console.log(`run: the computer was busy before ${busyCount} of ${rounds * sides.length} saves`);
  return [...samples.values()];
}

/** The time begins when the file changes on disk, whoever writes it. */
async function timeSave(
  session: ClusterSession,
  { project, watcher }: Side,
  wait: () => Promise<void>,
): Promise<number> {
  const [app = ''] = project.apps;
  const version = `version-${++saveCount}`;
  const save = await watcher.edit(serverSource(app, version));
  const [loggedMs] = await Promise.all([timeOfLine(session, project.namespace, app, version), wait().then(save)]);
  return loggedMs - statSync(savedFileOf(project)).mtimeMs;
}

/** Tilt does not create the namespace of its objects. */
export async function createNamespace({ client }: ClusterSession, name: string): Promise<void> {
  await client.resource(resourceRefs.Namespace).create({ metadata: { name }, spec: {} });
}

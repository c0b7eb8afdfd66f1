import { statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { timeOfLine } from './log-observer.ts';
import { firstVersion, type Project, savedFileOf, serverSource } from './project.ts';
import type { Watcher } from './watchers.ts';

/** A tool with its own copy of the project. */
export interface Side {
  readonly project: Project;
  readonly watcher: Watcher;
}

/** Lets the previous tool end its run, and the old pod stop. */
const pauseMs = 1000;
/** These rounds load code, and are not counted. */
const warmUpRounds = 2;

/** Saves a file for each side in turn. Resolves with each side's times until the new pod's first log line, in ms. */
export async function timeSaves(session: ClusterSession, sides: readonly Side[], rounds: number): Promise<number[][]> {
  for (const { project } of sides)
    for (const app of project.apps) await timeOfLine(session, project.namespace, app, firstVersion);

  const samples = new Map(sides.map((side) => [side, [] as number[]]));
  for (let round = 1; round <= warmUpRounds + rounds; round++) {
    for (const side of sides) {
      const ms = await timeSave(session, side, `version-${round}`);
      if (round > warmUpRounds) samples.get(side)?.push(Math.round(ms));
    }
  }
  return [...samples.values()];
}

/** The time begins when the file changes on disk, whoever writes it. */
async function timeSave(session: ClusterSession, { project, watcher }: Side, version: string): Promise<number> {
  const [app = ''] = project.apps;
  const save = await watcher.edit(serverSource(app, version));
  const logged = timeOfLine(session, project.namespace, app, version);
  await sleep(pauseMs);
  const [loggedMs] = await Promise.all([logged, save()]);
  return loggedMs - statSync(savedFileOf(project)).mtimeMs;
}

/** Tilt does not create the namespace of its objects. */
export async function createNamespace({ client }: ClusterSession, name: string): Promise<void> {
  await client.resource(resourceRefs.Namespace).create({ metadata: { name }, spec: {} });
}

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { cpus, tmpdir } from 'node:os';
import path from 'node:path';
import { measureApiServer } from './bench/apiserver/suite.ts';
import { measureApply } from './bench/apply.ts';
import { measureBuilds } from './bench/builds.ts';
import { measureControlPlane } from './bench/control-plane/suite.ts';
import { measureGraph } from './bench/graph.ts';
import { measureHelm } from './bench/helm.ts';
import { measureRelease } from './bench/release.ts';
import { measureKubectl } from './bench/kubectl.ts';
import { measureEditor } from './bench/editor.ts';
import type { Row } from './bench/row.ts';
import { measureLessonLabs } from './bench/lesson-labs.ts';
import { measureNextLesson } from './bench/next-lesson.ts';
import { measureNetwork } from './bench/network.ts';
import { measurePrometheus } from './bench/prometheus.ts';
import { measurePython } from './bench/python.ts';
import { measureReplay } from './bench/replay.ts';
import { measureRun } from './bench/run/suite.ts';
import { measureSite } from './bench/site.ts';
import { measureLoops, measureSoak } from './bench/soak/suite.ts';
import { measureTerminal } from './bench/terminal.ts';
import { measureTrial } from './bench/trial/suite.ts';
import { measureProcessStart } from './bench/process-start.ts';
import { measureWaits } from './bench/waits.ts';
import { measureWhy } from './bench/why.ts';
import { measureWindow } from './bench/window.ts';
import { measureYamlBodies } from './bench/yaml-bodies.ts';
import { root } from './root.ts';

// bench [NAME …] runs these suites of docs/performance.md.
const folder = await mkdtemp(path.join(tmpdir(), 'drydock-bench-'));
const rows: Row[] = [];
const suites: Readonly<Record<string, () => Promise<readonly Row[]>>> = {
  'control-plane': () => measureControlPlane(folder),
  start: () => measureProcessStart(folder),
  apiserver: () => measureApiServer(folder),
  kubectl: () => measureKubectl(folder),
  apply: () => measureApply(folder),
  terminal: () => measureTerminal(folder),
  helm: () => measureHelm(folder),
  release: () => measureRelease(folder),
  run: () => measureRun(folder),
  trial: () => measureTrial(folder),
  python: () => measurePython(folder),
  builds: () => measureBuilds(folder),
  network: () => measureNetwork(folder),
  prometheus: measurePrometheus,
  why: () => measureWhy(folder),
  yaml: measureYamlBodies,
  graph: measureGraph,
  editor: () => measureEditor(folder),
  'lesson-labs': () => measureLessonLabs(folder),
  'next-lesson': () => measureNextLesson(folder),
  window: () => measureWindow(folder),
  site: () => measureSite(folder),
  waits: () => measureWaits(folder),
  replay: measureReplay,
  soak: () => measureSoak(folder),
  loops: () => measureLoops(folder),
};
const onlyWhenNamed = ['builds', 'replay', 'soak', 'loops'];
const wanted =
  process.argv.length > 2 ? process.argv.slice(2) : Object.keys(suites).filter((name) => !onlyWhenNamed.includes(name));
try {
  for (const name of wanted) {
    const suite = suites[name];
    if (suite === undefined)
      throw new Error(`there is no benchmark "${name}": choose one of ${Object.keys(suites).join(', ')}`);
    rows.push(...(await suite()));
  }
} finally {
  await rm(folder, { recursive: true, force: true, maxRetries: 10 }); // a lab may still be stopping
}
await writeFile(path.join(root, 'bench-results.json'), `${JSON.stringify(rows, null, 2)}\n`);
console.log(`\n${cpus().length} cores, ${cpus()[0]?.model ?? 'unknown'}, Node.js ${process.version}`);
console.table(
  rows.map((row) => ({
    ...row,
    ours: row.ours.toFixed(2),
    peer: row.peer?.toFixed(2) ?? '–',
    ratio: row.ratio?.toFixed(2) ?? '–',
  })),
);

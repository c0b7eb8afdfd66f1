/**
 * Goes on with the projects that a release has applied and run. It uses only the command line, so it holds however the
 * lab stores these records today. test/long/released-data.test.ts records them.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { needsPosix } from '../support/needs.ts';
import { buildProgram } from '../support/program.ts';
import { openProjects } from './projects.ts';
import { releasesSince } from './releases.ts';
import type { StoredLab } from './stored-lab.ts';

const today = await buildProgram();

const edit = (file: string, from: string | RegExp, to = '') =>
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
const configMaps = async (lab: StoredLab) =>
  (await lab.run('kubectl get configmaps -o jsonpath={.items[*].metadata.name}')).split(' ');
const whyOf = (lab: StoredLab, object: string): Promise<string> =>
  lab.runIn('notes', `why ${object}`).catch(({ stdout }) => stdout);

describe.each(releasesSince('64255d3e'))('the projects of %s', { ...needsPosix, timeout: 120_000 }, (release) => {
  it('run again with the remembered sources, images and context, and repeat no Job', async () => {
    const lab = await openProjects(today, release);
    const revisions = () => lab.run('kubectl get jobs,replicasets,secrets -o jsonpath={.items[*].metadata.uid}');
    const before = await revisions();

    await lab.runIn('shop', 'run'); // without a terminal, any question would end it
    expect(await revisions()).toBe(before);
    expect(await lab.soon('kubectl exec deploy/web -- cat /runs/log')).toBe('migrate\n');

    writeFileSync(lab.file('shop/pages/index.html'), 'edited\n');
    edit(lab.file('shop/charts/cache/values-dev.yaml'), 'colour: blue');
    await lab.runIn('shop', 'run --yes');
    await expect
      .poll(() => lab.run('kubectl exec deploy/web -- cat /usr/share/nginx/html/index.html'))
      .toBe('edited\n');
    expect(JSON.parse(await lab.run('helm get values cache -o json'))).toEqual({ size: 'large' });
  });

  it("lose what has left Run's sources, but not an object that somebody has created again", async () => {
    const lab = await openProjects(today, release);
    await lab.run('kubectl delete configmap taken-over');
    await lab.run('kubectl create configmap taken-over');
    edit(lab.file('shop/k8s/base/kustomization.yaml'), ', leaving.yaml');
    const before = await configMaps(lab);
    expect(before).toContain('leaving');

    await lab.runIn('shop', 'run --prune');
    expect(await configMaps(lab)).toEqual(before.filter((name) => name !== 'leaving'));
  });

  it('keep the sources of an apply, for pruning and for the lines of Why?', async () => {
    const lab = await openProjects(today, release);
    edit(lab.file('notes/plain/notes.yaml'), /---\n.*old-note.*\n/);
    const before = await configMaps(lab);
    expect(before).toContain('old-note');

    await lab.runIn('notes', 'run plain --prune');
    expect(await configMaps(lab)).toEqual(before.filter((name) => name !== 'old-note'));
    await expect.poll(() => whyOf(lab, 'pod/of-overlay')).toContain('overlay/kustomization.yaml:4');
    await expect.poll(() => whyOf(lab, 'pod/of-chart')).toContain('mine.yaml:2');
  });
});

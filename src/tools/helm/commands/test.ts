import { flag } from '../../shared/index.ts';
import { failWith, failWithAll } from '../errors.ts';
import { cleanUpHooks, hooksOf, runHook } from '../release/hooks.ts';
import type { StoredHook } from '../release/release.ts';
import { revisionOf, saveRevision } from '../release/secret-storage.ts';
import { command } from './command.ts';
import { timeoutFlag } from './change-flags.ts';
import { statusText } from './status.ts';

export const test = command({
  usage: '[RELEASE]',
  summary: "run the chart's tests on a release",
  count: [1, 1],
  flags: {
    ...timeoutFlag,
    filter: flag.list('name=TEST runs only this test; !name=TEST all others'),
    logs: flag.boolean('print the logs of the test pods'),
  },
  async run({ args: [name = ''], cluster: connect, print }, { filter: filters, timeout, debug, logs }) {
    const cluster = await connect();
    const release = await revisionOf(cluster, name);
    const wanted = filters.filter((filter) => filter.startsWith('name='));
    const tests = hooksOf(release, 'test').filter(
      (hook) =>
        !filters.includes(`!name=${hook.name}`) && (wanted.length === 0 || wanted.includes(`name=${hook.name}`)),
    );
    const done: StoredHook[] = [];
    const errors: unknown[] = [];
    try {
      for (const hook of tests) await runHook(cluster, release, hook, 'test', timeout, done);
    } catch (error) {
      errors.push(error);
    }
    await saveRevision(cluster, release);
    await cluster.write(statusText(release, { showsValues: debug, hidesNotes: true }));
    try {
      if (logs) await print('');
      for (const { name: pod } of logs ? done.filter(({ kind }) => kind === 'Pod') : []) {
        const path = `/api/v1/namespaces/${release.namespace}/pods/${encodeURIComponent(pod)}/log`;
        const log = await cluster.api.text('GET', path).catch(failWith(`unable to get pod logs for ${pod}`));
        await print(`POD LOGS: ${pod}\n${log}`);
      }
    } finally {
      await cleanUpHooks(cluster, done, timeout);
    }
    failWithAll(errors, '\n');
  },
});

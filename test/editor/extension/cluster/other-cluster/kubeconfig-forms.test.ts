import { writeFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import {
  inNamespace,
  parseCredentials,
  readKubeconfigText,
} from '../../../../../src/editor/extension/cluster/connection/kubeconfig.ts';
import { readUserKubeconfig } from '../../../../../src/project/clusters/computer/contexts.ts';
import { createLogin } from '../../../../../src/editor/extension/cluster/other-cluster/login.ts';
import { toYaml } from '../../../../../src/formats/index.ts';
import { inCp949, savedForms } from '../../saved-forms.ts';
import { withOneValueReplaced } from '../../wrong-values.ts';
import { createHome } from './home.ts';

/** Nothing connects to this server. */
const server = 'https://api.invalid';
const config = {
  'current-context': '한글',
  clusters: [{ name: 'c', cluster: { server, 'certificate-authority-data': '' } }],
  users: [
    { name: 'u', user: { token: 'secret' } },
    { name: 'plugin', user: { exec: { command: 'never-run', args: ['a'] } } },
  ],
  contexts: [
    { name: '한글', context: { cluster: 'c', user: 'u', namespace: 'shop' } },
    { name: 'other', context: { cluster: 'c', user: 'plugin' } },
  ],
};

let home: ReturnType<typeof createHome>;
let file: string;
beforeEach(() => {
  home = createHome();
  file = home.write('.kube/config', '');
});

it.each(Object.entries(savedForms))('reads a kubeconfig that was saved as %s', async (_, save) => {
  writeFileSync(file, save(toYaml(config)));
  expect((await readUserKubeconfig(home.options)).contexts[0]).toEqual({
    cluster: 'c',
    hasProxy: false,
    name: '한글',
    server,
  });
  expect(parseCredentials(await readKubeconfigText(file))).toMatchObject({ context: '한글', server, token: 'secret' });
});

it('refuses a kubeconfig in CP949', async () => {
  writeFileSync(file, inCp949(toYaml(config)));
  await expect(readUserKubeconfig(home.options)).rejects.toThrow('save it as UTF-8');
  await expect(readKubeconfigText(file).then(parseCredentials)).rejects.toThrow('save it as UTF-8');
});

it('gives no JavaScript error if one value is null, a string, a list or a map', async () => {
  for (const text of new Set(await withOneValueReplaced(config, 1, 400))) {
    writeFileSync(file, text);
    const readers: readonly (() => unknown)[] = [
      () => parseCredentials(text),
      () => inNamespace(text, 'lesson'),
      () => createLogin('한글', home.options).current(),
      async () => {
        for (const context of (await readUserKubeconfig(home.options)).contexts)
          if (typeof context.server !== 'string' || typeof (context.plugin ?? '') !== 'string')
            throw new TypeError('the picker would get a value that is not a string');
      },
    ];
    for (const read of readers)
      await Promise.resolve()
        .then(read)
        .catch((error: unknown) =>
          expect(String(error), text).not.toMatch(
            /TypeError|Cannot read|not a function|not iterable|\[object |must be of type/,
          ),
        );
  }
});

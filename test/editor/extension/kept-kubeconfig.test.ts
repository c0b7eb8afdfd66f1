import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import {
  labKubeconfigText,
  parseCredentials,
  withName,
} from '../../../src/editor/extension/cluster/connection/kubeconfig.ts';
import { lessonKubeconfig, secondKubeconfigIn } from '../../../src/editor/extension/course/scene/lesson-files.ts';
import {
  contextCluster,
  type Kubeconfig,
  mergeKubeconfigFiles,
  parseKubeconfig,
  saveLabEntries,
} from '../../../src/tools/shared/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const credentialsOf = (server: string, secret: string) => ({
  server,
  certificateAuthority: secret,
  clientKey: secret,
  namespace: '',
  context: '',
});
const credentials = credentialsOf('https://127.0.0.1:1', 'lab');
const labText = labKubeconfigText(credentials);
/** Another cluster with all the names of the lab. */
const namesake = labKubeconfigText(credentialsOf('https://prod.invalid', 'prod'));
const prod = { ...parseKubeconfig(withName(namesake, 'prod')), 'current-context': 'prod' };
const jane = {
  users: [{ name: 'jane', user: { token: 'abc' } }],
  contexts: [{ name: 'jane', context: { cluster: 'drydock', user: 'jane', namespace: 'dev' } }],
  'current-context': 'jane',
};
const ownContext = (context: object) => ({ contexts: [{ name: 'drydock', context }] });

let folder: string;
let files: Record<'lab' | 'own', string>;
beforeEach(async () => {
  const home = temporaryFolder();
  folder = path.join(home, 'lesson');
  fs.mkdirSync(folder);
  files = { lab: path.join(folder, 'kubeconfig'), own: path.join(folder, '.kubeconfig-shop') };
  await saveLabEntries(files.lab, labText);
  await lessonKubeconfig(folder, 'shop', files.lab);
});

const merge = (texts: readonly string[]) =>
  mergeKubeconfigFiles(
    texts.map((text) => ({ path: '', config: parseKubeconfig(text) })),
    path,
  );
const textOf = (file: string) => fs.readFileSync(file, 'utf8');
const add = (file: string, entries: Partial<Kubeconfig>) =>
  fs.writeFileSync(file, JSON.stringify(merge([JSON.stringify(entries), textOf(file)])));

/** The server, secret and namespace of a context. */
function target(kubeconfig: string, contextName?: string): string {
  const config = merge(kubeconfig.split(path.delimiter).filter(fs.existsSync).map(textOf));
  const context = config.contexts.find(({ name }) => name === (contextName ?? config['current-context']))?.context;
  const user = config.users.find(({ name }) => name === context?.user)?.user;
  return `${contextCluster(config, contextName)?.server} ${user?.token ?? atob(user?.['client-key-data'] ?? '')} ${context?.namespace ?? '-'}`;
}

describe('a start of the lab', () => {
  const restart = (authority = 'lab') =>
    saveLabEntries(files.lab, labKubeconfigText(credentialsOf('https://127.0.0.1:2', authority)));

  it('keeps users, the context and namespaces, until the lab is a new one', async () => {
    add(files.lab, ownContext({ cluster: 'drydock', namespace: 'mine' }));
    add(files.lab, jane);
    await restart();
    expect([target(files.lab), target(files.lab, 'drydock')]).toEqual([
      'https://127.0.0.1:2 abc dev',
      'https://127.0.0.1:2 lab mine',
    ]);
    await restart('new');
    expect([target(files.lab), target(files.lab, 'jane')]).toEqual([
      'https://127.0.0.1:2 new -',
      'https://127.0.0.1:2 abc dev',
    ]);
  });

  it.each([
    ['prod', prod],
    ['drydock-2', parseKubeconfig(namesake)],
  ])('keeps another cluster as %s, but not as the current one', async (name, entries) => {
    add(files.lab, entries);
    await restart();
    expect([target(files.lab), target(files.lab, name)]).toEqual([
      'https://127.0.0.1:2 lab -',
      'https://prod.invalid prod -',
    ]);
  });

  it('moves the learner’s own entry for the lab to its new port', async () => {
    add(files.lab, parseKubeconfig(withName(labText, 'mine')));
    await restart();
    expect(target(files.lab, 'mine')).toBe('https://127.0.0.1:2 lab -');
  });

  it('keeps a copy of a file whose comments it drops', async () => {
    fs.appendFileSync(files.lab, '\n# token: abc\n');
    await restart();
    const copies = fs.readdirSync(folder).filter((name) => name.includes('.before-drydock-'));
    expect(copies.map((name) => textOf(path.join(folder, name)))).toEqual([`${labText}\n# token: abc\n`]);
  });

  it('does not write a file whose entries are up to date', async () => {
    fs.appendFileSync(files.lab, '\n# mine\n');
    await saveLabEntries(files.lab, labText);
    expect(textOf(files.lab)).toBe(`${labText}\n# mine\n`);
  });
});

it('the views follow neither a context nor a name to another cluster', () => {
  add(files.lab, { ...prod, ...ownContext({ cluster: 'prod', user: 'prod' }) });
  expect(parseCredentials(textOf(files.lab))).toMatchObject({ server: credentials.server, clientKey: 'lab' });
  expect(() => parseCredentials(namesake, 'lab')).toThrow('names no server');
});

describe("a lesson's kubeconfig", () => {
  const open = () => lessonKubeconfig(folder, 'shop', files.lab, { credentials });

  it.each([
    ['own', 'prod', prod],
    ['lab', 'prod', prod],
    ['own', 'drydock-2', parseKubeconfig(namesake)],
    ['lab', 'drydock-2', parseKubeconfig(namesake)],
  ] as const)('leads to the lab after a login in the %s file, which stays as %s', async (file, name, entries) => {
    add(files[file], entries);
    const kubeconfig = await open();
    expect([target(kubeconfig), target(kubeconfig, name)]).toEqual([
      'https://127.0.0.1:1 lab shop',
      'https://prod.invalid prod -',
    ]);
  });

  it('neither reads nor writes through a link', async () => {
    const outside = path.join(folder, '..', 'notes');
    fs.writeFileSync(outside, 'a: [private');
    fs.rmSync(files.own);
    fs.symlinkSync(outside, files.own);
    expect(target(await open())).toBe('https://127.0.0.1:1 lab shop');
    expect([textOf(outside), fs.readdirSync(folder).length]).toEqual(['a: [private', 2]);
  });

  it('keeps a context for the lab whose CA file has a path of the terminal', async () => {
    add(files.own, {
      ...jane,
      clusters: [{ name: 'mine', cluster: { server: credentials.server, 'certificate-authority': '/lessons/ca.crt' } }],
      contexts: [{ name: 'jane', context: { cluster: 'mine', user: 'jane' } }],
    });
    expect(target(await open())).toBe('https://127.0.0.1:1 abc -');
  });

  it("keeps the learner's user", async () => {
    add(files.own, jane);
    expect(target(await open())).toBe('https://127.0.0.1:1 abc dev');
  });

  it.each([
    ['second', 'https://127.0.0.1:3 second -'],
    ['tunnel', 'https://127.0.0.1:1 lab shop'],
  ])('knows the second lab by its CA: %s', async (authority, expected) => {
    fs.mkdirSync(`${folder}.cluster/pki`, { recursive: true });
    fs.writeFileSync(`${folder}.cluster/pki/ca.crt`, 'second');
    fs.writeFileSync(
      secondKubeconfigIn(folder),
      withName(labKubeconfigText(credentialsOf('https://127.0.0.1:3', authority)), 'harbour'),
    );
    add(files.own, { 'current-context': 'harbour' });
    expect(target(await open())).toBe(expected);
  });

  it.each(['own', 'lab'] as const)('keeps a copy of a damaged %s file', async (file) => {
    fs.writeFileSync(files[file], 'users: [mine');
    expect(target(await open())).toBe('https://127.0.0.1:1 lab shop');
    const copies = fs.readdirSync(folder).filter((name) => name.includes('.before-drydock-'));
    expect(copies.map((name) => textOf(path.join(folder, name)))).toEqual(['users: [mine']);
  });
});

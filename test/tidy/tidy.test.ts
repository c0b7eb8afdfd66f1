import { existsSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { bundles } from '../../scripts/build.ts';
import { root } from '../../scripts/root.ts';
import { sourceFolders, wrongImports } from './import-rules.ts';
import { readSourceFiles, type SourceFile } from '../support/source-files.ts';

/** Folders that may use Node's own modules. */
const mayUseNode = [
  'src/images/python/',
  'src/add-ons/grafana/pages/page-script.ts',
  'src/add-ons/shared/web-page/sessions.ts',
  'src/platform/browser/',
  'src/platform/real/',
  'src/control-plane/etcd/door/',
  'src/control-plane/etcd/wire/',
  'src/control-plane/apiserver/http/',
  'src/images/nodejs/',
  'src/images/postgres/server/',
  'src/why/keeper/stored-release.ts',
  'src/linux/lib/zlib.ts',
  'src/linux/commands/openssl/pki/',
  'src/tools/docker/node/',
  'src/lab/docker-engine/files/',
  'src/lab/docker-engine/http/',
  'src/tools/workflow/git/',
  'src/lab/cluster/migrations/helm-releases.ts',
  'src/lab/cli/',
  'src/lab/library/',
  'src/lab/jq/',
  'src/lab/terminal/',
  'src/tools/helm/node/',
  'src/project/clusters/computer/',
  'src/project/trial/lab/node/',
  'src/tools/remote/',
  'src/add-ons/argo-cd/repo-server/',
  'src/tools/in-container/',
  'src/images/cluster-tools/',
  'src/tools/shared/node/',
  'src/tools/kubectl/main.ts',
  'src/editor/extension/',
  'src/editor/language/server.ts',
  'src/editor/language/tool-files/node/',
  'src/editor/web/',
  'test/',
  'scripts/',
];

/** Calls that only one folder may make, each with what to use instead. */
const banned: readonly { readonly call: RegExp; readonly allowed: readonly string[]; readonly instead: string }[] = [
  {
    call: /\bDate\.now\(|\bnew Date\(\)/,
    allowed: ['src/platform/', 'src/editor/extension/', 'webview/', 'src/images/nodejs/'],
    instead: 'world.clock.nowMs()',
  },
  {
    call: /\b(setTimeout|setInterval|setImmediate)\(/,
    allowed: [
      'src/platform/',
      'src/lab/cli/',
      'src/tools/shared/node/',
      'src/editor/extension/',
      'webview/',
      'src/images/nodejs/',
      'src/images/python/child/',
      'src/images/apps/welcome-page.ts', // its script runs in the learner's browser
      'src/add-ons/argo-cd/page/assets.ts', // and so does this one
      'src/editor/language/server.ts',
      'src/editor/web/',
    ],
    instead: 'world.clock.schedule()',
  },
  {
    // what the preload changes in a pod's own process is its business
    call: /\bprocess\.platform\b|\bplatform\(\)|\bsymlink(Sync)?\(|\bshell: true\b/,
    allowed: ['src/platform/real/systems/', 'src/images/nodejs/preload/', 'src/platform/browser/files/'],
    instead: 'src/platform/real/systems, which has a driver for each system,',
  },
  {
    call: /[aA]piVersion\??\.(split|indexOf|lastIndexOf|slice)\(/,
    allowed: ['src/kubernetes/api/api-version.ts'],
    instead: 'splitApiVersion',
  },
  {
    call: /\.globalState\b(?!\.(get|keys)\()/,
    allowed: [],
    instead: 'globalStateOf, which loses no write,',
  },
  {
    call: /\bshow(Error|Warning|Information)Message\b/,
    allowed: ['src/editor/extension/ui/notifications.ts', 'src/editor/extension/ui/ask.ts'],
    instead: 'ui/notifications.ts, which shows no links,',
  },
  {
    call: /\bProgressLocation\b|\b(show|create)InputBox\b/,
    allowed: ['src/editor/extension/ui/short-notices.ts', 'src/editor/extension/ui/ask.ts'],
    instead: 'withProgress and askText, which show no links,',
  },
  {
    call: /\bMarkdownString\((?!\s*withoutMarkdownLinks\()|\bappendMarkdown\(|\bMarkupKind\.Markdown\b/,
    allowed: ['src/editor/language/lsp-forms.ts', 'src/editor/extension/ui/command-link.ts'],
    instead: 'withoutMarkdownLinks or toMarkdown',
  },
  {
    call: /\bUri\.file\(/,
    allowed: ['src/editor/extension/ui/local-files.ts'],
    instead: 'fileUri, which also works in a browser tab,',
  },
  { call: /\basExternalUri\(/, allowed: [], instead: 'openLabPage, which resolves the address only once,' },
  { call: /\bMath\.random\(/, allowed: ['src/platform/', 'webview/'], instead: 'world.random' },
  {
    call: /\bstructuredClone\(|JSON\.parse\(JSON\.stringify\(/,
    // These stand in for a message to another thread or process.
    allowed: ['src/editor/web/shell-in-process.ts', 'src/platform/browser/node/v8.ts'],
    instead: 'sharing the frozen object',
  },
  { call: /\bas any\b|: any\b|<any>/, allowed: [], instead: 'unknown, narrowed at the door' },
  { call: /^\s*(export\s+)?(const\s+)?enum\s/m, allowed: [], instead: 'a union of strings' },
  { call: /^export default\b/m, allowed: [], instead: 'a named export' },
  {
    call: /^\s*(export )?const [A-Z][A-Z0-9_]+\b/m,
    allowed: ['src/platform/browser/node/', 'src/platform/browser/http/status-codes.ts'], // Node.js' own names
    instead: 'names such as leaseMs, also for constants,',
  },
  { call: /@ts-(ignore|nocheck|expect-error)/, allowed: ['test/'], instead: 'types that hold' },
];

const sources = readSourceFiles('src', 'webview');

describe('the code keeps to its own rules', () => {
  it('imports only what the tables allow, and other parts through their index', () => {
    expect(sources.flatMap(wrongImports)).toEqual([]);
  });

  it.each([
    ['src/nodes/kubelet/a.ts', 'src/control-plane/apiserver/index.ts', 'which its wing may not'],
    ['src/editor/extension/a.ts', 'src/lab/cluster/index.ts', 'which its wing may not'],
    ['src/tools/etcdctl/a.ts', 'src/control-plane/etcd/index.ts', 'which its wing may not'],
    ['src/linux/commands/a.ts', 'src/images/index.ts', 'which its wing may not'],
    ['src/linux/kernel/a.ts', 'src/kubernetes/api/index.ts', 'which its wing may not'],
    ['src/images/nginx/a.ts', 'src/nodes/network/index.ts', 'which its wing may not'],
    ['src/images/catalog/a.ts', 'src/add-ons/index.ts', 'which its wing may not'],
    ['src/add-ons/argo-cd/a.ts', 'src/control-plane/apiserver/index.ts', 'which its wing may not'],
    ['src/add-ons/metallb/a.ts', 'src/tools/kubectl/index.ts', 'which its part may not'],
    ['src/linux/kernel/a.ts', 'src/linux/shell/shell.ts', 'which is above it'],
    ['src/platform/a.ts', 'src/formats/index.ts', 'which its wing may not'],
    ['src/control-plane/scheduler/a.ts', 'src/control-plane/etcd/index.ts', 'which its part may not'],
    ['src/tools/docker/a.ts', 'src/tools/kubectl/index.ts', 'which its part may not'],
    ['src/editor/graph/a.ts', 'src/tools/why/index.ts', 'which its part may not'],
    ['src/kubernetes/api/a.ts', 'src/why/index.ts', 'which its wing may not'],
    ['src/tools/helm/a.ts', 'src/tools/kubectl/errors.ts', 'and not its index'],
  ])('refuses that %s imports %s', (file, target, why) => {
    const imports = [{ specifier: '', target, typeOnly: false, isNamespace: false }];
    expect(wrongImports({ path: file, imports })).toEqual([`${file} imports ${target}, ${why}`]);
  });

  it('describes a request to the API server in one record', () => {
    const shapes = sources
      .filter((source) => source.path.startsWith('src/control-plane/apiserver/'))
      .flatMap((source) => [...source.code.matchAll(/^(?:export )?interface (\w+) \{\n[^}]*\}/gm)])
      .filter(([body]) => /\bverb\??:/.test(body) && /\bnamespace\??:/.test(body));
    // Everything else that has a verb and a namespace extends this.
    expect(shapes.map(([, name]) => name)).toEqual(['AuthorizationAttributes']);
  });

  it('uses Node modules only in the drivers', () => {
    const wrong = sources.filter(
      (source) =>
        !mayUseNode.some((folder) => source.path.startsWith(folder)) &&
        source.imports.some((item) => item.specifier.startsWith('node:')),
    );
    expect(wrong.map((source) => source.path)).toEqual([]);
  });

  it('deletes and renames only through retrying-fs.ts, which outlasts a virus scanner', () => {
    const names = '(?:rm|rmdir|unlink|rename|cp)(?:Sync)?';
    const imported = new RegExp(`\\b${names}\\b[^{}]*\\} from 'node:fs`);
    const member = new RegExp(`\\b(?:fs|promises)\\.(?:${names}|delete)\\b`);
    // These see a container's files, and not the computer's.
    const inContainers = /^src\/images\/(nodejs\/preload|npm|postgres\/server|python\/child)\//;
    const users = sources
      .filter((source) => !inContainers.test(source.path) && (imported.test(source.text) || member.test(source.code)))
      .map((source) => source.path);
    expect(users).toEqual(['src/platform/real/systems/retrying-fs.ts']);
  });

  it('lets lessons wait only on the clock that they are given', () => {
    const inExtension = [
      ...['scene', 'project', 'library', 'layout', 'workplace', 'run', 'panel', 'map'].map(
        (folder) => `course/${folder}/`,
      ),
      'cluster/connection/object-store.ts',
      'cluster/apply/install-kind.ts',
      'views/terminal/edit-file.ts',
      'views/terminal/prepare-lab.ts',
    ];
    const places = ['lessons/', 'practice/', ...inExtension.map((place) => `extension/${place}`)].map(
      (place) => `src/editor/${place}`,
    );
    expect(places.filter((place) => !existsSync(path.join(root, place)))).toEqual([]);
    // An exam's end and another window's lock are in real time.
    const exempt = /\/(exercise-view|replay-marker)\.ts$/;
    const isInLayer = (file: string) => places.some((place) => file.startsWith(place)) && !exempt.test(file);
    const realTime = /\b(realClock|Date\.now|performance\.now|AbortSignal\.timeout|set(Timeout|Interval|Immediate))\b/;
    const wrong = sources.filter((source) => isInLayer(source.path) && realTime.test(source.code));
    expect(wrong.map((source) => source.path)).toEqual([]);
  });

  it('names a column for each text that it opens, because the active one may show the graph or a lesson', () => {
    const opening = /(?:\.showTextDocument\(|executeCommand\(\s*'vscode\.(?:open|diff)',)[^;]*;/g;
    const calls = sources.flatMap(({ path, text }) => (text.match(opening) ?? []).map((call) => ({ path, call })));
    expect(calls.length).toBeGreaterThan(0);
    expect(calls.filter(({ call }) => !/column/i.test(call))).toEqual([]);
  });

  it('imports vscode only in the extension', () => {
    const wrong = sources.filter(
      (source) =>
        !/^src\/editor\/(extension|web)\//.test(source.path) &&
        source.imports.some((item) => item.specifier === 'vscode'),
    );
    expect(wrong.map((source) => source.path)).toEqual([]);
  });

  for (const { call, allowed, instead } of banned) {
    it(`uses ${instead} instead of ${call.source}`, () => {
      const wrong = sources
        .filter((source) => !allowed.some((folder) => source.path.startsWith(folder)) && call.test(source.code))
        .map((source) => source.path);
      expect(wrong).toEqual([]);
    });
  }

  it('has no file that nothing imports', () => {
    const entries = new Set(bundles.flatMap((bundle) => Object.values(bundle.entryPoints as Record<string, string>)));
    const everything = [...sources, ...readSourceFiles('test', 'scripts')];
    const imported = new Set(everything.flatMap((source) => source.imports.map((item) => item.target)));
    // The site's build finds a replacement by its name, and names its entries and swaps.
    const site = everything.filter((source) => source.path.startsWith('scripts/site/'));
    const isOfSite = (file: string) =>
      file.startsWith('src/platform/browser/node/') || site.some(({ text }) => text.includes(file));
    const files = sources.map((source) => source.path).filter((file) => !isOfSite(file));
    expect(files.filter((file) => !entries.has(file) && !imported.has(file) && !file.endsWith('.d.ts'))).toEqual([]);
  });

  it('exports no function, class or constant that only its own file uses', () => {
    const users = new Map<string, Set<string>>();
    for (const source of [...sources, ...readSourceFiles('test', 'scripts')]) {
      const own = source.code.replace(/^export (?:type )?\{[^}]*\} from[^\n]*$/gm, '');
      for (const word of new Set(own.match(/[A-Za-z_$][\w$]*/g)))
        users.set(word, (users.get(word) ?? new Set<string>()).add(source.path));
    }
    const namespaces = new Set(
      sources.flatMap((source) => source.imports.filter((item) => item.isNamespace).map((item) => item.target)),
    );
    const entries = new Set(bundles.flatMap((bundle) => Object.values(bundle.entryPoints as Record<string, string>)));
    const wrong = sources
      .filter((source) => !entries.has(source.path) && !namespaces.has(source.path))
      .flatMap((source) =>
        [...source.text.matchAll(/^export (?:async )?(?:function\*?|class|const) (\w+)/gm)]
          .map((match) => match[1] as string)
          .filter((name) => [...(users.get(name) ?? [])].every((file) => file === source.path))
          .map((name) => `${source.path}: ${name}`),
      );
    expect(wrong).toEqual([]);
  });

  it('names files in kebab-case', () => {
    expect(
      sources.map((source) => source.path).filter((file) => !/^[a-z0-9-]+(\.[a-z]+)+$/.test(path.basename(file))),
    ).toEqual([]);
  });

  it('has a README in each wing and part', () => {
    expect(sourceFolders.filter((folder) => !existsSync(path.join(root, 'src', folder, 'README.md')))).toEqual([]);
  });

  it('says of every exported function and class what it is', () => {
    const wrong = sources.flatMap((source) => undocumented(source).map((name) => `${source.path}: ${name}`));
    expect(wrong).toEqual([]);
  });

  it('speaks only of itself', () => {
    const words = /\/work\/|\bissue #?\d|registry\.npmjs|\bsubagent|\bTODO\b|\bFIXME\b|\bXXX\b/;
    const wrong = [...sources, ...readSourceFiles('scripts')]
      .filter((source) => words.test(source.text))
      .map((source) => source.path);
    expect(wrong).toEqual([]);
  });
});

function undocumented(source: SourceFile): string[] {
  const lines = source.text.split('\n');
  const names: string[] = [];
  let before: string | undefined;
  for (const [index, line] of lines.entries()) {
    const name = /^export (?:async )?(?:function\*?|class) (\w+)/.exec(line)?.[1];
    // The overloads of a function share the docstring of the first.
    if (name !== undefined && name !== before && !/\*\/\s*$/.test(lines[index - 1] ?? '')) names.push(name);
    before = name ?? before;
  }
  return names;
}

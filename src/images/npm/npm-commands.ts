import { ownValue, serverText } from '../../base/index.ts';
import type { Packages } from '../../platform/index.ts';
import { baseName, joinPath, type Process, type Program, resolvePath } from '../../linux/kernel/index.ts';
import { majorOf } from '../nodejs/node-versions.ts';
import { defineCommand, takeStep } from '../../linux/lib/index.ts';
import { checkFlags } from './npm-flags.ts';
import { install, installTools, omittedOf } from './npm-install.ts';
import { type NpmCall, NpmError, fieldsOf, readJson, readManifest, upwards, writeJson } from './npm-project.ts';
import { hasCommand, quote, runLine, runScript } from './npm-scripts.ts';
import { commandsOf } from './place-packages.ts';
import { splitPackage } from './registry-only.ts';
import { takesOptions, translate } from './yarn-and-pnpm.ts';

const usage = serverText(
  "This is the lab's own npm. Its commands are:\n  install, ci, uninstall, update, prune, ls, run, start, stop, test, exec, init",
);

/** A version of npm that came with Node.js, from this major version on. All of them are the lab's own program. */
const npmVersions = [
  [24, '11.6.2'],
  [18, '10.8.2'],
  [16, '8.19.4'],
  [8, '6.14.18'],
  [0, '4.2.0'],
] as const;
const otherVersions = { yarn: '1.22.22', pnpm: '10.18.0' };

const shortOptions = {
  v: 'version',
  g: 'global',
  s: 'silent',
  f: 'force',
  C: 'prefix',
  cwd: 'prefix',
  'lockfile-only': 'package-lock-only',
  D: 'save-dev',
  E: 'save-exact',
  O: 'save-optional',
  P: 'save-prod',
  prod: 'production',
};
const optionsWithValue = [
  'omit',
  'include',
  'only',
  'prefix',
  'loglevel',
  'registry',
  'cache',
  'depth',
  'network-timeout',
];
const yarnAndPnpmOptionsWithValue = /^(?:network-concurrency|(?:cache|modules)-folder|store-dir|reporter|filter)$/;
const aliases = {
  i: 'install',
  add: 'install',
  'clean-install': 'ci',
  remove: 'uninstall',
  rm: 'uninstall',
  un: 'uninstall',
  upgrade: 'update',
  'run-script': 'run',
  t: 'test',
  x: 'exec',
  list: 'ls',
  set: 'config',
};

const script = (name: string) => (call: NpmCall) => runScript({ ...call, words: [name, ...call.words] });

const commands: Readonly<Record<string, (call: NpmCall) => Promise<number>>> = {
  install: (call) => install('install', call),
  ci: (call) => install('ci', call),
  uninstall: (call) => install('uninstall', call),
  update: (call) => install('update', call),
  prune: (call) => install('prune', call),
  run: runScript,
  start: script('start'),
  stop: script('stop'),
  test: script('test'),
  exec,
  init,
  ls,
  cache: async () => 0, // a container has no cache to clean
  config: ({ process }) =>
    process.complain(
      serverText('npm warn This lab uses the npm settings of your machine, not those of a container.'),
      0,
    ),
  help: ({ process }) => process.print(`${usage}\n`).then(() => 0),
};

type ManagerName = 'npm' | 'npx' | 'yarn' | 'pnpm';

const managerHelp = {
  summary: "Install a project's packages, and run its scripts",
  usage: 'COMMAND [ARGUMENT]...',
  details: `Commands:
  install            Install what package.json lists
  add PACKAGE...     Install packages, and list them in package.json
  remove PACKAGE...  Remove packages
  run SCRIPT         Run a script of package.json
  start, stop, test  Run the script of that name
  exec COMMAND       Run a command of a package
  init               Write a package.json
Also: ci, update, prune, ls. An option that the lab lacks is reported.`,
};
const npxHelp = {
  summary: 'Run a command of a package, and install it first if necessary',
  usage: 'COMMAND [ARGUMENT]...',
};

/** Makes npm, npx, yarn or pnpm. */
export function createManager(name: ManagerName, packages: Packages | undefined): Program {
  return defineCommand({
    ...(name === 'npx' ? npxHelp : managerHelp),
    syntax: 'operands',
    helpFlags: '-h',
    rewrite(args) {
      const { options } = parseArguments(args, name);
      return options.has('help') || options.has('h') ? ['--help'] : args;
    },
    run: (process) => runManager(name, process, packages),
  });
}

async function runManager(name: ManagerName, process: Process, packages: Packages | undefined): Promise<number> {
  const { words, options } = parseArguments(process.args.slice(1), name);
  const major = majorOf(process.variable('NODE_VERSION') ?? '');
  const version = ownValue(otherVersions, name) ?? npmVersions.find(([from]) => major >= from)?.[1] ?? '';
  if (options.has('version')) {
    await process.print(`${version}\n`);
    return 0;
  }
  const { workingFolder, system } = process;
  const nearest = upwards(workingFolder).find((above) => system.files.find(joinPath(above, 'package.json')));
  const folder = resolvePath(workingFolder, options.get('prefix') ?? nearest ?? '.');
  const manager = name === 'npx' ? 'npm' : name;
  const call: NpmCall = { manager, process, packages, folder, words, options };
  try {
    const [word = 'help', ...rest] =
      name === 'npm'
        ? words
        : name === 'npx'
          ? ['exec', ...words]
          : await translate(call, options, (one) => commandOf(one) !== undefined);
    await checkFlags(call, ownValue(aliases, word) ?? word);
    const hasBuild = name === 'npm' && Number.parseInt(version, 10) < 7;
    if (hasBuild && word === 'build' && rest.length === 0) return await buildNothing(call);
    const command = commandOf(word);
    if (command === undefined) return await process.complain(`Unknown command: "${word}"\n\n${usage}`);
    return await command({ ...call, words: rest });
  } catch (error) {
    if (!(error instanceof NpmError)) throw error;
    const lines = error.message.split('\n').map((line) => `${manager === 'npm' ? 'npm ' : ''}error ${line}`.trimEnd());
    return process.complain(lines.join('\n'), error.exitCode);
  }
}

function commandOf(word: string) {
  return ownValue(commands, ownValue(aliases, word) ?? word);
}

/** `npm build` without a folder, which npm 7 has removed. It does not run the script of that name. */
async function buildNothing(call: NpmCall): Promise<number> {
  if (!fieldsOf(readJson(call, 'package.json')?.scripts).build) return 0;
  const warning = 'npm WARN build `npm build` called with no arguments. Did you mean to `npm run-script build`?';
  return call.process.complain(warning, 0);
}

/** Like npm, accepts options that it does not know. */
function parseArguments(args: readonly string[], program: string) {
  const words: string[] = [];
  const options = new Map<string, string>();
  const isYarnOrPnpm = program === 'yarn' || program === 'pnpm';
  let hasOptions = true;
  const rest = args.values();
  for (const arg of rest) {
    if (hasOptions && arg === '--') hasOptions = false;
    else if (hasOptions && arg.startsWith('-')) {
      const [given = '', value] = arg.replace(/^--?/, '').split('=');
      const name = program === 'pnpm' && given === 'dir' ? 'prefix' : (ownValue(shortOptions, given) ?? given);
      const hasValue = optionsWithValue.includes(name) || (isYarnOrPnpm && yarnAndPnpmOptionsWithValue.test(name));
      const text = value ?? (hasValue ? (rest.next().value ?? '') : 'true');
      if (text !== 'false' || name === 'production')
        options.set(name, options.has(name) ? `${options.get(name)},${text}` : text);
      else if (['save', 'package-lock', 'lockfile', 'frozen-lockfile'].includes(name))
        options.set(`no-${name}`, 'true');
    } else {
      words.push(arg);
      // These hand everything after a command's name to that command.
      if (program === 'npx' || (isYarnOrPnpm && !takesOptions(program, words[0] ?? ''))) hasOptions = false;
    }
  }
  return { words, options };
}

/** Runs a command of a package. Installs the package first if the container does not have the command. */
async function exec(call: NpmCall): Promise<number> {
  const { process } = call;
  const [word, ...args] = call.words;
  if (word === undefined) throw new NpmError('Usage: npx COMMAND [ARGUMENTS]');
  const run = (command: string) => runLine(call, [command, ...args].map(quote).join(' '), process.workingFolder);
  if (hasCommand(call, word)) return run(word);
  await process.complain(`npm warn exec The following package was not found and will be installed: ${word}`);
  const tools = { ...call, folder: '/tmp/.npx', words: [word], options: new Map([['silent', 'true']]) };
  const code = await installTools(tools, `${tools.folder}/bin`);
  if (code !== 0) return code;
  const [name] = splitPackage(word);
  const names = commandsOf(name, readJson(tools, `node_modules/${name}/package.json`) ?? {}).map(
    ([command]) => command,
  );
  const command = names.length === 1 ? names[0] : names.find((candidate) => candidate === baseName(name));
  if (command === undefined) throw new NpmError('could not determine executable to run');
  return run(`${tools.folder}/bin/${command}`);
}

/** `npm init -y`. It asks no questions without -y either. */
async function init(call: NpmCall): Promise<number> {
  if (call.words.length > 0) throw new NpmError(serverText("This lab's npm has no initializers. Use: npm init -y"));
  const here = { ...call, folder: call.process.workingFolder };
  const text = writeJson(here, 'package.json', {
    name: baseName(here.folder).replace('/', '').toLowerCase(),
    version: '1.0.0',
    main: 'index.js',
    scripts: { test: 'echo "Error: no test specified" && exit 1' },
    keywords: [],
    author: '',
    license: 'ISC',
    description: '',
    ...readJson(here, 'package.json'),
  });
  await call.process.print(`Wrote to ${joinPath(here.folder, 'package.json')}:\n\n${text}\n\n\n`);
  return 0;
}

/** Lists the project's own dependencies that are installed. */
async function ls(call: NpmCall): Promise<number> {
  if (call.options.has('global')) throw new NpmError(serverText('ls -g is not supported in this lab'));
  const { name, version, dependencies, devDependencies } = readManifest(call);
  const found: string[] = [];
  for (const wanted of Object.keys({
    ...fieldsOf(dependencies),
    ...fieldsOf(omittedOf(call).includes('dev') ? {} : devDependencies),
  }).sort()) {
    const installed = readJson(call, `node_modules/${wanted}/package.json`);
    if (installed !== undefined) found.push(`${wanted}@${installed.version}`);
    await takeStep(call.process);
  }
  const last = `\`-- ${found.pop() ?? '(empty)'}`;
  const title = name === undefined ? call.folder : `${name}@${version ?? ''} ${call.folder}`;
  await call.process.print(`${[title, ...found.map((line) => `+-- ${line}`), last].join('\n')}\n\n`);
  return 0;
}

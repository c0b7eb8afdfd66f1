import { createMutex, serverText } from '../../../base/index.ts';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, readdir, realpath, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import type { NpmJob, Packages } from '../../packages.ts';
import { parseProxy } from '../outbound/find-proxy.ts';
import { trustedAuthorities } from '../outbound/system-certificates.ts';
import { platform } from '../systems/index.ts';
import type { PackageOptions } from './package-options.ts';
import { rm } from '../systems/retrying-fs.ts';

/** npm prints each request, but nothing while it unpacks. */
const silenceMsMax = 10 * 60_000;
const tooSlowText = serverText(
  "this machine's npm has made no progress for {0} minutes. Its downloads are kept, so try again. For a frontend, you can also run `npm run build` on your computer, and COPY the result into the image.",
  silenceMsMax / 60_000,
);
const packageFileBytesMax = 64 * 1024 * 1024;
/** How many files are read at the same time. */
const filesAtOnce = 16;

/** The user's variables that npm needs to start, and to reach the user's registry. */
const keptVariables =
  /^(?:path|home|userprofile|(?:local)?appdata|systemroot|te?mp|tmpdir|volta_home|asdf_\w*dir|(?:https?|no)_proxy|node_extra_ca_certs|ssl_cert_(?:file|dir)|npm_config_(?:registry|userconfig|cafile|(?:https_|no)?proxy))$/i;
/** Lines about our own settings and folders. */
const hiddenLine =
  /^npm http |Unknown env config|config (?:global-style|production)|Log files were not written|complete log of this run|rerun the command with/;

/** Runs the machine's npm, one job at a time. */
export function createMachineNpm(options: PackageOptions): Packages['runNpm'] {
  const inTurn = createMutex();
  return (job) => inTurn(() => run(job, options));
}

async function run(job: NpmJob, options: PackageOptions): Promise<number | undefined> {
  const [command, ...args] = await findNpm(options.environment['PATH'] ?? '');
  if (command === undefined) return undefined;
  await mkdir(options.scratchFolder, { recursive: true, mode: 0o700 });
  const parent = await realpath(await mkdtemp(path.join(options.scratchFolder, 'npm-')));
  const folder = path.join(parent, 'app'); // a project without a name gets its folder's name
  try {
    await mkdir(folder);
    for (const [name, text] of job.files) await writeFile(path.join(folder, name), text);
    const network = options.downloads ? await networkVariables(options.environment, parent) : {};
    job.signal.throwIfAborted();
    const child = spawn(command, [...args, ...job.args], {
      cwd: folder,
      env: { ...environmentOf(options, path.join(parent, 'not-allowed-in-this-lab')), ...network },
      stdio: ['ignore', 'pipe', 'pipe'],
      windowsHide: true,
      signal: job.signal,
      killSignal: 'SIGKILL',
    });
    const kill = () => child.kill('SIGKILL');
    const silence = setTimeout(kill, silenceMsMax);
    for (const descriptor of [1, 2] as const)
      createInterface(child.stdio[descriptor]).on('line', (line) => {
        silence.refresh();
        if (!hiddenLine.test(line)) job.onOutput(descriptor, `${line.split(folder).join(job.shownFolder)}\n`);
      });
    process.once('exit', kill);
    const [code] = (await once(child, 'close').finally(() => {
      clearTimeout(silence);
      process.off('exit', kill);
    })) as [number | null];
    if (code === null) throw new Error(tooSlowText);
    if (code === 0) await readTree(folder, job);
    return code;
  } finally {
    void rm(parent, { recursive: true, force: true }).catch(() => undefined);
  }
}

/** npm does not read the system's authorities, and needs a proxy as a valid URL. Writes a file into `folder`. */
async function networkVariables(environment: NodeJS.ProcessEnv, folder: string): Promise<NodeJS.ProcessEnv> {
  const file = path.join(folder, 'authorities.pem');
  await writeFile(file, trustedAuthorities(environment).join('\n'));
  const variables: NodeJS.ProcessEnv = { NODE_EXTRA_CA_CERTS: file };
  for (const [name, value = ''] of Object.entries(environment))
    if (/^https?_proxy$/i.test(name)) variables[name] = parseProxy(value)?.href;
  return variables;
}

/** The address of the registry that this machine's npm uses outside of projects. Rejects if there is no npm. */
export async function askNpmForRegistry(environment: NodeJS.ProcessEnv): Promise<string> {
  const [command, ...args] = await findNpm(environment['PATH'] ?? '');
  if (command === undefined) throw new Error('this machine has no npm, and npm_config_registry names no registry');
  const kept = Object.entries(environment).filter(([name]) => keptVariables.test(name));
  const { stdout } = await promisify(execFile)(
    command,
    [...args, 'config', 'get', 'registry', '--global', '--logs-max=0', '--no-update-notifier'],
    {
      env: { ...Object.fromEntries(kept), ELECTRON_RUN_AS_NODE: '1' },
      timeout: 10_000,
      windowsHide: true,
    },
  );
  return stdout.trim();
}

/** The command that starts npm without a shell, or nothing. */
async function findNpm(searchPath: string): Promise<readonly string[]> {
  const isFile = async (file: string) => (await stat(file).catch(() => undefined))?.isFile() === true;
  for (const folder of searchPath.split(path.delimiter).filter((entry) => path.isAbsolute(entry))) {
    const program = path.join(folder, platform === 'win32' ? 'npm.exe' : 'npm');
    if (await isFile(program)) return [program];
    // What npm.cmd does on Windows.
    const [node, script] = [
      path.join(folder, 'node.exe'),
      path.join(folder, 'node_modules', 'npm', 'bin', 'npm-cli.js'),
    ];
    if (await isFile(script)) return [(await isFile(node)) ? node : process.execPath, script];
  }
  return [];
}

/** Settings are variables, because these win over every .npmrc, also in an npm that npm starts. */
function environmentOf({ environment, cacheFolder, downloads }: PackageOptions, noProgram: string): NodeJS.ProcessEnv {
  const settings = {
    ignore_scripts: true,
    // A package can depend on a git repository or a folder. Some versions of npm run their scripts anyway.
    git: noProgram,
    script_shell: noProgram,
    allow_git: 'none',
    allow_file: 'none',
    allow_directory: 'none',
    bin_links: false,
    cpu: 'none', // skips the optional packages with binaries, which no container could run
    global: false,
    package_lock: true,
    save: true,
    cache: path.join(cacheFolder, 'npm'),
    offline: !downloads,
    fetch_retries: 1,
    fetch_retry_mintimeout: 1000,
    fetch_timeout: 60_000,
    audit: false,
    fund: false,
    update_notifier: false,
    logs_max: 0,
    loglevel: 'http', // shows progress
  };
  return Object.fromEntries([
    ...Object.entries(environment).filter(([name]) => keptVariables.test(name)),
    ...Object.entries(settings).map(([name, value]) => [`npm_config_${name}`, String(value)]),
    ['ELECTRON_RUN_AS_NODE', '1'],
  ]);
}

/** Links are never followed. */
async function readTree(root: string, job: NpmJob): Promise<void> {
  const read = async (file: string) => {
    if ((await stat(path.join(root, file))).size > packageFileBytesMax)
      job.onOutput(2, `npm warn ${file} is left out, because it is too large for this lab\n`);
    else job.onFile(file, await readFile(path.join(root, file)));
  };
  const files: string[] = [];
  const folders = [''];
  for (const folder of folders) {
    for (const entry of await readdir(path.join(root, folder), { withFileTypes: true })) {
      if (entry.isDirectory()) folders.push(`${folder}${entry.name}/`);
      else if (entry.isFile()) files.push(folder + entry.name);
    }
  }
  for (let start = 0; start < files.length && !job.signal.aborted; start += filesAtOnce)
    await Promise.all(files.slice(start, start + filesAtOnce).map(read));
}

// Runs scripts/<name>.ts with the Node.js version from package.json. Installs missing packages first. This is plain
// JavaScript without dependencies, because it must run with any Node.js ≥ 20 before anything is installed.
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const [name, ...args] = process.argv.slice(2);
const windows = process.platform === 'win32';
const stamp = path.join(root, 'node_modules', '.drydock-installed');
const lockHash = createHash('sha256')
  .update(readFileSync(path.join(root, 'package-lock.json')))
  .digest('hex');

// npm also runs `prepare` after it has installed the packages. A clone needs no build then; another project does.
if (
  name === 'prepare' &&
  process.env.npm_command !== 'pack' &&
  existsSync(path.join(root, 'node_modules', 'esbuild'))
) {
  writeFileSync(stamp, lockHash);
  if (realpathSync(process.env.INIT_CWD ?? root) === realpathSync(root)) process.exit(0);
}

if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== lockHash) {
  const what = 'Installing the packages of package-lock.json (about 750 MB on disk, once) …';
  const startedMs = performance.now();
  const say = () => console.error(`${what} ${Math.round((performance.now() - startedMs) / 1000)} s`);
  console.error(what);
  const reminder = setInterval(say, 10_000);
  const install = spawn('npm ci --no-fund --no-audit --loglevel=error', {
    cwd: root,
    stdio: ['ignore', 2, 2],
    shell: true, // npm is a .cmd on Windows
  });
  const status = await new Promise((resolve) => install.once('exit', resolve));
  clearInterval(reminder);
  if (status !== 0) {
    console.error('npm ci failed: see above. Can this computer reach the npm registry?');
    process.exit(1);
  }
  writeFileSync(stamp, lockHash);
}

const pinned = path.join(root, 'node_modules', 'node', 'bin', windows ? 'node.exe' : 'node');
const node = existsSync(pinned) ? pinned : process.execPath;
const options = { cwd: root, stdio: 'inherit' };
const argumentsOf = (script) => ['--disable-warning=ExperimentalWarning', path.join(root, 'scripts', `${script}.ts`)];
// Some scripts import src/kubernetes/api/generated, which a new clone does not have.
if (name !== 'generate-schema' && !existsSync(path.join(root, 'src', 'kubernetes', 'api', 'generated', 'structure.ts')))
  spawnSync(node, argumentsOf('generate-schema'), options);
const child = spawn(node, [...argumentsOf(name), ...args], options);
// The child gets Ctrl-C by itself, from the same terminal. Signals that only this process gets are passed on.
process.on('SIGINT', () => undefined);
process.on('SIGTERM', () => child.kill('SIGTERM'));
child.on('exit', (code, signal) => process.exit(signal === null ? (code ?? 1) : signal === 'SIGINT' ? 130 : 143));

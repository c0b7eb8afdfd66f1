import { decodeText, messageOf, workflowText } from '../../../base/index.ts';
import { pullImage } from '../container/images.ts';
import { fileEntry, runnerFolder, textIn } from '../container/job-container.ts';
import { resolveIn } from '../container/paths.ts';
import type { RunningStep } from '../run/run.ts';
import { type Action, linesOf } from './action.ts';

/** The job's own image may have no Python. */
const folder = `${runnerFolder}/python`;
/** Where pip puts console scripts. */
const scriptsFolder = '/usr/local/bin';
const pipScript = `#!${folder}/python3\nimport runpy\nrunpy.run_module('pip', run_name='__main__')\n`;

/** actions/setup-python: the Python of the lab's image `python` with that tag. */
export const setupPython: Action = {
  inputs: 'python-version python-version-file check-latest allow-prereleases token cache cache-dependency-path',
  async run(step, input) {
    const { container, log, env, path } = step;
    // Of several versions, GitHub makes the last one the default.
    const wanted = linesOf(input('python-version')).at(-1) ?? (await versionIn(step, input('python-version-file')));
    const named = await findVersion(step, wanted);
    const minor = named.split('.', 2).join('.');
    await container.put([
      ...['', '3', minor].flatMap((end) => [
        fileEntry(`${folder}/python${end}`, '#!drydock python\n', 0o755),
        fileEntry(`${folder}/pip${end}`, pipScript, 0o755),
      ]),
    ]);
    if (!path.join(':').split(':').includes(scriptsFolder)) path.push(scriptsFolder);
    path.unshift(folder);
    // Many workflows have this variable themselves, and use it again in later steps.
    if (env['PYTHON_VERSION'] !== minor) env['PYTHON_VERSION'] = named;
    env['PIP_ROOT_USER_ACTION'] ??= 'ignore'; // on GitHub, steps are not root
    const running = await runningVersion(step);
    log.say(
      wanted
        ? workflowText(
            "Python {0} runs in later steps. The lab has only this version, also for '{1}'.",
            running,
            wanted,
          )
        : workflowText('Python {0} runs in later steps. The lab has only this version.', running),
    );
    if (input('cache') !== '') log.say(workflowText('The lab keeps no cache of packages between runs.'));
    log.outputs.set('python-version', running);
    log.outputs.set('python-path', `${folder}/python`);
  },
};

/** The version in the named file, or else in .python-version. Empty if there is none. */
async function versionIn({ run, container }: RunningStep, name: string): Promise<string> {
  const file = resolveIn(run.contexts.github.workspace, name || '.python-version');
  const text = textIn(await container.get(file), file);
  if (text === '' && name !== '') throw new Error(`The specified python version file at: ${file} doesn't exist.`);
  if (name.endsWith('.toml')) return /^(?:requires-)?python *= *["']([^"'\n]*)/m.exec(text)?.[1] ?? '';
  if (name.endsWith('.tool-versions')) return /^python +(\S+)/m.exec(text)?.[1] ?? '';
  return linesOf(text).find((line) => !line.startsWith('#')) ?? '';
}

/** The full version of the image that fits a version or a range. Rejects if Python has no such version. */
async function findVersion({ run, log }: RunningStep, wanted: string): Promise<string> {
  if (/^(pypy|graalpy|2\b)/.test(wanted))
    throw new Error(workflowText("The lab has only CPython 3, not '{0}'. Use: python-version: '3.13'", wanted));
  const hasNoUpperLimit = wanted === '' || /^[>^][^<]*$/.test(wanted);
  const tag = hasNoUpperLimit ? '3' : (/\d+(\.\d+){0,2}/.exec(wanted)?.[0] ?? wanted);
  try {
    return (await pullImage(run.engine, `python:${tag}`, log)).get('PYTHON_VERSION') ?? '';
  } catch (error) {
    const cause =
      wanted === '3.1'
        ? workflowText("YAML reads 3.10 as the number 3.1. Write '3.10', with quotes.")
        : messageOf(error);
    throw new Error(workflowText("The version '{0}' was not found.\n{1}", wanted, cause));
  }
}

/** Asks the interpreter. Rejects with its words if it can't run on this computer. */
async function runningVersion({ container, signal }: RunningStep): Promise<string> {
  let output = '';
  const print = async (_: 1 | 2, data: Uint8Array | string) => {
    output += typeof data === 'string' ? data : decodeText(data);
  };
  await container.run({ args: [`${folder}/python`, '--version'], folder: '/', environment: {}, print }, signal);
  const version = /^Python (\S+)$/m.exec(output)?.[1];
  if (version === undefined) throw new Error(output.trim() || 'Python does not start.');
  return version;
}

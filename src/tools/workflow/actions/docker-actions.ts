import { decodeText, encodeText, workflowText } from '../../../base/index.ts';
import type { Print } from '../container/agent-calls.ts';
import { runnerFolder, textIn } from '../container/job-container.ts';
import { stepDocker } from '../container/step-docker.ts';
import type { RunningStep } from '../run/run.ts';
import { type Action, linesOf } from './action.ts';
import { checkout } from './checkout.ts';

/** docker/login-action. */
export const login: Action = {
  inputs: 'registry username password logout',
  async run(step, input) {
    if (input('username') === '' || input('password') === '') throw new Error('Username and password required');
    step.log.say(
      workflowText(
        "Logging into {0}. Here that is the lab's registry, which takes any password.",
        input('registry') || 'Docker Hub',
      ),
    );
    const args = ['login', '--username', input('username'), '--password-stdin', ...linesOf(input('registry'))];
    await docker(step, args, input('password'));
  },
};

/** docker/build-push-action. */
export const buildPush: Action = {
  inputs: 'context file tags labels build-args target push load pull no-cache platforms cache-from cache-to builder',
  async run(step, input) {
    const { run, git, log } = step;
    const tags = linesOf(input('tags').replaceAll(',', '\n'));
    const isPushed = input('push') === 'true';
    if (isPushed && tags.length === 0) throw new Error('tag is needed when pushing to registry');
    if (input('cache-from') + input('cache-to') !== '')
      log.say(workflowText("The lab's builder uses its own cache, not cache-from and cache-to."));
    if (input('platforms') !== '')
      log.say(workflowText('The lab builds one image for all its nodes, not one each for {0}.', input('platforms')));
    // Without a context, the real action builds the commit, and needs no checkout before it.
    const usesCommit = input('context') === '' || input('context').startsWith('{{defaultContext}}');
    const folder = usesCommit ? `${runnerFolder}/context` : run.contexts.github.workspace;
    if (usesCommit && !git.clones.some(({ place }) => place === folder))
      await checkout.run(step, (name) => (name === 'path' ? folder : ''));
    const each = (flag: string, values: readonly string[]) => values.flatMap((value) => [flag, value]);
    const idFile = `${runnerFolder}/image-id`;
    const options = [
      ...each('--tag', tags),
      ...each('--file', linesOf(input('file'))),
      ...each('--target', linesOf(input('target'))),
      ...each('--label', linesOf(input('labels'))),
      ...each('--build-arg', linesOf(input('build-args'))),
      ...['pull', 'no-cache'].filter((name) => input(name) === 'true').map((name) => `--${name}`),
    ];
    const context = input('context').replace(/^\{\{defaultContext\}\}:?/, '') || '.';
    log.say(`docker build ${[...options, context].join(' ')}`, 'command');
    await docker(step, ['build', '--iidfile', idFile, ...options, context], '', folder);
    const id = textIn(await step.container.get(idFile), idFile);
    log.outputs.set('imageid', id);
    for (const tag of isPushed ? tags : []) {
      log.say(`docker push ${tag}`, 'command');
      await docker(step, ['push', tag]);
    }
    const { RepoDigests } = await run.engine.get<{ RepoDigests: readonly string[] | null }>(`/images/${id}/json`);
    log.outputs.set('digest', RepoDigests?.[0]?.split('@')[1] ?? id);
  },
};

/** Runs a docker command. Rejects with what it has printed as errors, which the log gets only then. */
async function docker(step: RunningStep, args: readonly string[], input = '', folder = '/'): Promise<void> {
  const { run, container, ports, environment, log, signal } = step;
  let errors = '';
  const print: Print = async (descriptor, data) => {
    if (descriptor === 1) return log.print(descriptor, data);
    errors += typeof data === 'string' ? data : decodeText(data);
  };
  const call = { args: ['docker', ...args], folder, environment, print, readInput: async () => encodeText(input) };
  if ((await stepDocker(run, { container, ports }, call, signal)) !== 0) throw new Error(errors.trim());
}

import { createMutex, messageOf, serverText } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { Call } from '../container/agent-calls.ts';
import { pathInside, resolveIn } from '../container/paths.ts';
import { type GitCommand, readGitCommand } from './allowed-commands.ts';
import type { Clone } from './clone.ts';
import { stepPush } from './step-push.ts';

/** Who commits if a step does not say it. */
const bot = {
  'user.name': 'github-actions[bot]',
  'user.email': '41898282+github-actions[bot]@users.noreply.github.com',
};
const changesFiles = ['checkout', 'pull', 'reset', 'restore', 'rm', 'switch'];
const readsFiles = [...changesFiles, 'add', 'commit', 'describe', 'diff', 'diff-index', 'ls-files', 'status'];

/** `git` in the steps of one job. */
export class StepGit {
  /** What actions/checkout has made. */
  readonly clones: Clone[] = [];
  /** What steps have set. Only the name and the address ever reach git. */
  private readonly settings = new Map<string, string>();
  private readonly inTurn = createMutex();
  private readonly clock: Clock;
  private readonly repositoryName: string;

  constructor(clock: Clock, repositoryName: string) {
    this.clock = clock;
    this.repositoryName = repositoryName;
  }

  /** Plays one command, and returns its exit code. */
  run(call: Call): Promise<number> {
    return this.inTurn(() => this.play(call)).catch(async (error: unknown) => {
      await call.print(2, `fatal: ${messageOf(error)}\n`);
      return 128;
    });
  }

  /** Waits for a command that still runs, and removes the clones. */
  async dispose(): Promise<void> {
    await this.inTurn(() => Promise.all(this.clones.splice(0).map((clone) => clone.dispose())));
  }

  private async play({ args: [, ...args], folder: start, print }: Call): Promise<number> {
    const say = (text: string, descriptor: 1 | 2 = 1) => print(descriptor, `${text}\n`).then(() => 0);
    const settings = new Map(this.settings);
    let folder = resolveIn(start);
    while (/^(-c|-C|--no-pager)$/.test(args[0] ?? '')) {
      const [option, value = ''] = args.splice(0, args[0] === '--no-pager' ? 1 : 2);
      if (option === '-C') folder = resolveIn(folder, value);
      if (option === '-c') settings.set(...(value.split(/=(.*)/s, 2) as [string, string]));
    }
    if (/^(--)?version$/.test(args[0] ?? '')) return say("git of Drydock's workflow runner");
    const command = readGitCommand(args);
    const { name, options, operands } = command;
    if (name === 'config') return this.configure(operands, say);
    const clone = this.clones.findLast(({ place }) => pathInside(place, folder) !== undefined);
    if (clone === undefined)
      throw new Error(
        serverText('not a git repository (or any of the parent directories): .git\nhint: Use actions/checkout first.'),
      );
    if (options.includes('--show-toplevel')) return say(clone.place);
    if (name === 'remote' && operands.length > 0)
      return say(serverText('In the lab, origin is always your own folder: {0}', clone.repository.folder), 2);
    if (['push', 'pull', 'fetch'].includes(name) && operands.length > 0) this.checkRemote(operands[0] as string);
    if (name === 'push') {
      const { lines, isRejected } = await stepPush(clone, command);
      return (await say(lines.join('\n'), 2)) + Number(isRejected);
    }
    if (name === 'commit' && !(settings.has('user.name') && settings.has('user.email')))
      await say(
        serverText("hint: On GitHub, a step must set user.name and user.email with 'git config' before it commits."),
        2,
      );
    const words = operandsFor(command, clone.place, folder);
    if (readsFiles.includes(name)) await clone.readContainer();
    const identity = Object.entries(bot).flatMap(([key, usual]) => ['-c', `${key}=${settings.get(key) || usual}`]);
    const { exitCode, output, errors } = await (await clone.gitIn(folder))(...identity, name, ...options, ...words);
    if (changesFiles.includes(name)) await clone.writeContainer(this.clock.nowMs());
    await print(1, output);
    await print(2, errors);
    return exitCode;
  }

  private async configure(
    [name = '', value]: readonly string[],
    say: (text: string, descriptor?: 1 | 2) => Promise<number>,
  ) {
    const key = name.toLowerCase();
    const known = this.settings.get(key);
    if (value === undefined) return known === undefined ? 1 : say(known);
    this.settings.set(key, value);
    return key in bot || key === 'safe.directory' ? 0 : say(serverText('hint: {0} has no effect in the lab.', name), 2);
  }

  /** Tutorials also name their own repository by its address, with a token in it. */
  private checkRemote(remote: string): void {
    const named = /^https:\/\/(?:[^/]*@)?github\.com\/(.*?)(?:\.git)?$/.exec(remote)?.[1];
    if (remote !== 'origin' && named !== this.repositoryName)
      throw new Error(
        serverText(
          'a step in the lab reaches only origin, which is your own folder. Keep the manifests in this repository',
        ),
      );
  }
}

/** The operands for the machine's git. Throws if one is a path outside the clone, which `git diff` would read. */
function operandsFor({ name, operands }: GitCommand, place: string, folder: string): readonly string[] {
  if (name === 'pull' || name === 'fetch') return operands.map((word, at) => (at === 0 ? 'origin' : word));
  return operands.map((word) => {
    const inside = /\\|^[a-z]:/i.test(word) ? undefined : pathInside(place, resolveIn(folder, word));
    if (inside === undefined) throw new Error(`'${word}' is outside repository at '${place}'`);
    if (!/^\/|(^|\/)\.\.(\/|$)/.test(word)) return word;
    const up = (pathInside(place, folder) ?? '')
      .split('/')
      .filter(Boolean)
      .map(() => '..');
    return ['.', ...up, inside].join('/');
  });
}

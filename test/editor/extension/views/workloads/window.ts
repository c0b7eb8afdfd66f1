import { afterAll, afterEach, vi } from 'vitest';
import { connectSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import type { HistoryTools } from '../../../../../src/editor/extension/views/workloads/history.ts';
import { commands, screen, window } from '../../../../support/fake-vscode.ts';
import { runHere } from '../../../../support/run-here.ts';
import { startLabServer } from '../../cluster/other-cluster/lab-server.ts';
import { runJob } from '../../editing/releases/run-job.ts';

/** What the user has seen during one action. */
interface Seen {
  /** Each picker: its placeholder, and then its lines. */
  readonly lists: string[][];
  /** The second line of each item, of all pickers. */
  readonly details: string[];
  readonly questions: string[];
  /** Notifications and the status bar. */
  readonly told: string[];
  /** The texts of each diff, or the one of an editor. */
  readonly opened: string[][];
}

/** A text's URI is the text itself. */
export const tools: HistoryTools = {
  runJob,
  language: { clusterChanged: () => undefined },
  texts: { show: (_: string, text: string) => text } as never,
};

/** Starts a lab for the test file. The context `admin` reaches it as another cluster. */
export async function startLab() {
  const server = await startLabServer();
  const kubeconfig = server.home.write('lab', server.host.kubeconfig);
  const lab = await connectSession(kubeconfig, 30_000, () => undefined);
  afterAll(() => lab.dispose());
  afterEach(() => answerQuestionsWith(undefined));
  server.home.setContexts({ admin: server.admin });

  /** Creates a namespace, and returns a function that runs a built-in tool in it. */
  const openNamespace = async (namespace: string) => {
    const run = async (line: string): Promise<string> => {
      const [program = '', ...words] = line.split(' ');
      const options = { cwd: server.home.folder, env: { KUBECONFIG: kubeconfig }, startMs: 0 };
      const { exitCode, output } = await runHere([program, '-n', namespace, ...words], options);
      if (exitCode !== 0) throw new Error(output);
      return output.trim();
    };
    await run(`kubectl create namespace ${namespace}`);
    return run;
  };
  return { server, lab, openNamespace };
}

/** Runs an action for a user who picks the lines that contain `picks`, and then presses Escape. */
export async function asUser(
  action: () => Promise<unknown>,
  picks: readonly string[] = [],
  { agrees = true } = {},
): Promise<Seen> {
  const seen: Seen = { lists: [], details: [], questions: [], told: (screen.messages = []), opened: [] };
  const left = [...picks];
  answerQuestionsWith(({ message, detail, choices }) => {
    seen.questions.push(`${message}\n${detail}`);
    return agrees ? choices[0] : undefined;
  });
  Object.assign(window, {
    setStatusBarMessage: (text: string) => void seen.told.push(text),
    async showQuickPick(
      items: readonly Record<'label' | 'description' | 'detail', string>[],
      options: { placeHolder: string },
    ) {
      const lines = items.map(({ label, description = '' }) => `${label} ${description}`.replace(/^\$\S+/, '').trim());
      seen.lists.push([options.placeHolder, ...lines]);
      seen.details.push(...items.map(({ detail = '' }) => detail));
      const wanted = left.shift();
      if (wanted === undefined) return undefined;
      return (
        items[lines.findIndex((line) => line.includes(wanted))] ?? Promise.reject(new Error(`no ${wanted} in ${lines}`))
      );
    },
  });
  vi.spyOn(commands, 'executeCommand').mockImplementation((async (id: string, ...args: string[]) => {
    seen.opened.push(args.slice(0, id === 'vscode.diff' ? 2 : 1));
  }) as never);
  await action();
  return seen;
}

/** The lines that only the left side of a diff has, and those that only the right has. */
export function changedLines([before = '', after = '']: readonly string[] = []): readonly string[] {
  const only = (text: string, other: string, mark: string): string[] =>
    text.split('\n').flatMap((line) => (other.split('\n').includes(line) ? [] : `${mark} ${line.trim()}`));
  return [...only(before, after, '-'), ...only(after, before, '+')];
}

import path from 'node:path';
import { onTestFinished } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import type { RunEvent, RunQuestion } from '../../../src/formats/messages/index.ts';
import { runProject } from '../../../src/project/run/index.ts';
import { createHostFor } from '../../../src/project/run/run-host.ts';
import { createNodeFiles, createNodeMachine } from '../../../src/tools/shared/index.ts';
import { createHome } from '../../editor/extension/cluster/other-cluster/home.ts';
import { startLabServer } from '../../editor/extension/cluster/other-cluster/lab-server.ts';
import { runHere } from '../../support/run-here.ts';
import { listsBuilds, writeStubPrograms } from '../../support/stub-programs.ts';
import { command, createProjectFolder, createSkippingClock, describeOutcome } from '../run/run-fixture.ts';

const computer = createNodeMachine();

/** Starts a lab that stands in for a cluster of the user. Each project gets its own home, stubs and namespace. */
export async function startLocalCluster() {
  const server = await startLabServer();
  const kubeconfig = server.home.write('stand-in-kubeconfig', server.host.kubeconfig);
  let count = 0;

  function createProject(texts: Record<string, string>, { script = listsBuilds, context = 'kind-study' } = {}) {
    const namespace = `local-${++count}`;
    const home = createHome();
    home.setContexts({ [context]: { ...server.admin, namespace } });
    const root = path.join(home.folder, 'shop');
    const bin = path.join(home.folder, 'bin');
    const environment: Record<string, string> = { HOME: home.folder, PATH: bin, LANG: 'C' };
    const { clock, skipSteadyTime } = createSkippingClock();
    const machine = {
      ...computer,
      clock,
      environment,
      homeFolder: home.folder,
      workingFolder: root,
      files: createNodeFiles(root),
    };

    /** A run of the editor. A question gets the answer of a flag, or else is cancelled. */
    async function run(flags: readonly string[] = [], more = {}, signal?: AbortSignal) {
      const questions: string[] = [];
      const host = await createHostFor(machine, context);
      onTestFinished(() => host.dispose());
      const ask = async (question: RunQuestion) => {
        if (question.type !== 'choice') return undefined;
        const { text, details, choices } = question;
        const index = choices.findIndex(({ flag }) => [...flags, '--create-namespace'].includes(flag));
        if (choices[index]?.flag !== '--create-namespace')
          questions.push([text, ...details].map((line) => say(line, inEnglish)).join('\n'));
        return index < 0 ? undefined : index;
      };
      const onEvent = (event: RunEvent) => event.type === 'step' && skipSteadyTime(say(event.title, inEnglish));
      const request = { root, context, given: { paths: [], valuesFiles: [] }, ...more };
      const { outcome } = await runProject(host, request, { onEvent, ask, signal });
      return { end: describeOutcome(root, outcome), questions };
    }

    return {
      ...createProjectFolder(root, texts),
      ...writeStubPrograms(bin, script),
      root,
      bin,
      home,
      environment,
      namespace,
      run,
      type: (args = '', typed?: { lines: readonly string[] }) =>
        command(machine, `--context ${context} ${args}`.trim(), skipSteadyTime, typed),
      typeBare: (args: string) => command(machine, args, skipSteadyTime),
      /** The user's own kubectl or helm, in the project's namespace. */
      async tool(line: string): Promise<string> {
        const env = { HOME: home.folder, KUBECONFIG: kubeconfig };
        return (await runHere([...line.split(' '), '-n', namespace], { cwd: root, env, startMs: 0 })).output.trim();
      },
    };
  }
  return { ...server, kubeconfig, createProject };
}

/** A workload for which no run waits. */
export const cronJob = (name: string, image: string): string => `apiVersion: batch/v1
kind: CronJob
metadata: { name: ${name} }
spec:
  schedule: "@yearly"
  jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: main, image: "${image}" }] } } } }
`;

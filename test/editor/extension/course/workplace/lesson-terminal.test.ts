// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import {
  hasResultInGraph,
  runStepCommand,
} from '../../../../../src/editor/extension/course/workplace/lesson-terminal.ts';

vi.mock('vscode', () => ({ window: { visibleTextEditors: [] } }));
vi.mock('../../../../../src/editor/extension/course/workplace/lesson-workplace.ts', async (original) => ({
  ...(await original<object>()),
  saveLessonFiles: vi.fn(),
  terminalPlaceOf: vi.fn(),
}));

const apply = 'kubectl apply -f a.yaml';

it.each([
  { name: 'a step about the graph', view: 'etcd', uncovers: true },
  { name: 'a step about the terminal', uncovers: false },
  { name: 'a step with a file to edit', view: 'etcd', solution: ['a.yaml'], uncovers: false },
  { name: 'an apply that may still fail', view: 'etcd', run: apply, uncovers: false },
  { name: 'a build that may still fail', view: 'docker', run: 'docker build .', uncovers: false },
  { name: 'an apply whose end nobody reports', run: apply, isSilent: true, uncovers: true },
  { name: 'an apply to a second cluster', run: apply, isSilent: true, secondCluster: 'harbour', uncovers: false },
])('Run brings the graph to the front for $name: $uncovers', async (given) => {
  const { run = 'kubectl patch', view, solution = [], isSilent, secondCluster } = given;
  const step = { id: 'one', body: '', commands: [{ run }], checks: [], files: ['a.yaml'], view, solution };
  const graph = { uncover: vi.fn() };
  const terminal = { sendInput: () => false, run: vi.fn(), reportsAllCommands: !isSilent };
  await runStepCommand(
    { graph, terminal } as never,
    { lesson: { steps: [step], secondCluster }, step } as never,
    run,
    1,
  );
  expect(graph.uncover).toHaveBeenCalledTimes(Number(given.uncovers));
});

it.each([
  ['docker build -t kubia files', 'docker', true],
  ['docker compose -f files/compose.yaml up -d', 'docker', true],
  ['docker volume rm data', 'docker', true],
  ['docker logs run', 'docker', false],
  ['docker build -t kubia files', 'apps', false],
])('the graph covers a file after %s on the tab %s: %s', (command, view, covers) => {
  const step = { id: 'two' };
  expect(hasResultInGraph({ lesson: { steps: [{ id: 'one', view }, step] }, step } as never, command)).toBe(covers);
});

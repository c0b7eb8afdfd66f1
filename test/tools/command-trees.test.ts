import { expect, it } from 'vitest';
import { commandTrees } from './command-trees.ts';
import { createFakeMachine } from './kubectl/fake-machine.ts';

async function run(line: string) {
  const [tool, ...args] = line.split(' ');
  const machine = createFakeMachine();
  const exitCode = await commandTrees.find(({ name }) => name === tool)?.main(machine, args, async () => false);
  return { exitCode, ...machine.printed, effects: [...machine.requests, ...machine.written] };
}

it.each(commandTrees)('every command of $name answers --help, and does nothing else', async ({ commands }) => {
  for (const { path, command } of commands.filter(({ name }) => name !== '__complete')) {
    const { output, ...rest } = await run(`${path} --help`);
    expect(rest, path).toEqual({ exitCode: 0, errors: '', effects: [] });
    expect(output).toMatch(new RegExp(`usage:\\s+${path}\\s`, 'i'));
    const listed = Object.entries((command.run ? command.flags : command.commands) ?? {}).filter(
      ([, each], at, all) => !each.hidden && !each.deprecated && all.findIndex(([, other]) => other === each) === at,
    );
    expect(
      listed.filter(([name]) => !output.includes(command.run ? `--${name}` : name)),
      path,
    ).toEqual([]);
  }
});

it.each([
  ['kubectl -n get create cm', 'kubectl create configmap'],
  ['kubectl create -o yaml deploy', 'kubectl create deployment'],
  ['helm dep -n list up', 'helm dependency update'],
  ['etcdctl --rev 3 end ha', 'etcdctl endpoint hashkv'],
  ['docker compose -f up logs -f', 'docker compose logs'],
  ['kind load --name x docker-image', 'kind load docker-image'],
  ['minikube help image load', 'minikube image load'],
])('"%s" names the command "%s"', async (line, path) => {
  expect(await run(`${line} --help`)).toEqual(await run(`${path} --help`));
});

it.each(['docker', 'docker compose'])('%s answers --version', async (path) => {
  expect((await run(`${path} --version`)).output).toMatch(/^Docker (Compose )?version .*\n$/);
});

/** What a node says to the steps of a machine's setup that it does not simulate. */
import { type AdministrationKind, administrationKind } from '../../../formats/index.ts';
import { programs } from '../../../images/index.ts';
import type { Program } from '../../../linux/kernel/index.ts';
import { wrapProgram } from '../../../linux/lib/index.ts';

const hints: Readonly<Record<AdministrationKind, string>> = {
  root: 'hint: you are root already.',
  kubernetes: "hint: a simulated node's container runtime needs no setup. List its containers with: crictl ps",
  services: "hint: control this node's kubelet with systemctl.",
  firewall: 'hint: a simulated node has no firewall. Skip this step.',
  network: "hint: a simulated node's network needs no setup. Skip this step.",
  swap: 'hint: a simulated node has no swap. Skip this step.',
  kernel: "hint: a simulated node's kernel needs no setup. Skip this step.",
  packages: "hint: a simulated node's software can't be changed.",
  disks: "hint: a simulated node's disks can't be changed.",
  power: "hint: switch a node off and on in the lab's terminal, with: /usr/bin/minikube node stop|start NAME",
  settings: "hint: a simulated node's name, clock and users can't be changed. Skip this step.",
};
const onlyForSession = 'hint: this change lasts only for this session, and has no effect on the cluster.';

/** Says what to do instead of a command that a node does not have. */
export function missingCommandHint(name: string): string | undefined {
  if (/^(?:kubectl|helm|etcdctl|minikube|ssh|drydock)$/.test(name))
    return `hint: this is a node. Type exit, and run ${name} in the lab's terminal.`;
  if (/^(?:docker|ctr|nerdctl)$/.test(name)) return "hint: list this node's containers with: crictl ps";
  const kind = administrationKind(name);
  return kind && hints[kind];
}

/** A container's commands, which on a node would seem to change the machine, or give a wrong reason why they can't. */
export function partlySimulatedPrograms(): ReadonlyMap<string, Program> {
  return new Map([
    limited('sysctl', { refused: [/^(?:--system|--load|-p)/, hints.kernel], temporary: /=/ }),
    limited('hostname', { temporary: /^[^-]/ }),
    limited('mount', { refused: [/^(?!--help$)/, hints.disks] }),
  ]);
}

/** Each pattern is for one argument. */
interface Limits {
  readonly refused?: readonly [pattern: RegExp, hint: string];
  readonly temporary?: RegExp;
}

function limited(name: string, { refused, temporary }: Limits): readonly [string, Program] {
  const program = programs.get(name) as Program;
  const wrapper: Program = (process) => {
    const has = (pattern: RegExp): boolean => process.args.slice(1).some((arg) => pattern.test(arg));
    if (refused && has(refused[0])) return process.complain(`${name}: nothing was changed\n${refused[1]}`);
    if (temporary && has(temporary)) process.post(2, `${onlyForSession}\n`);
    return program(process);
  };
  return [name, wrapProgram(program, wrapper)];
}

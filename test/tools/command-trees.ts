import { allCommands as docker } from '../../src/tools/docker/command-tree.ts';
import { runDocker } from '../../src/tools/docker/index.ts';
import { podmanCommands, runPodman } from '../../src/tools/docker/podman/run-podman.ts';
import { root as etcdctl } from '../../src/tools/etcdctl/command-list.ts';
import { runEtcdctl } from '../../src/tools/etcdctl/index.ts';
import { root as helm } from '../../src/tools/helm/commands/command-list.ts';
import { runHelm } from '../../src/tools/helm/index.ts';
import { runKubectl } from '../../src/tools/kubectl/index.ts';
import { root as kubectl } from '../../src/tools/kubectl/root-command.ts';
import { kind, runKind } from '../../src/tools/minikube/kind.ts';
import { minikube, runMinikube } from '../../src/tools/minikube/minikube.ts';
import { commandsBelow, rootOf, type Tool } from '../../src/tools/shared/index.ts';

type Main = (machine: any, args: readonly string[], askWindow: () => Promise<boolean>) => Promise<number>;

const tree = (tool: Tool, main: Main) => ({
  name: tool.name,
  main,
  commands: [rootOf(tool), ...commandsBelow(rootOf(tool))],
});

/** Each tool, with all of its groups and commands. */
export const commandTrees = [
  tree(kubectl, runKubectl),
  tree(helm, runHelm),
  tree(docker, runDocker),
  tree(podmanCommands, runPodman),
  tree(etcdctl, runEtcdctl),
  tree(minikube, runMinikube),
  tree(kind, runKind),
];

import { serverText } from '../../base/index.ts';
import { defineCommand } from '../../linux/lib/index.ts';
import { lenient } from './lenient-command.ts';

/** A program of the control plane, in Docker and on a node whose files are not in use. */
export const onlyStatic = defineCommand(
  lenient({
    summary: 'Run a component of the control plane, as a static pod of the control-plane node',
    flags: {},
    run: (process) =>
      process.complain(
        serverText("the lab's {0} runs only as a static pod of the control-plane node", process.args[0]),
      ),
  }),
);

/** CoreDNS or kube-proxy in Docker. */
export const onlyInCluster = defineCommand(
  lenient({
    summary: "Run a component of the cluster's network, in a pod of kube-system",
    flags: {},
    run: (process) => process.complain(serverText("the lab's {0} runs only in a pod of kube-system", process.args[0])),
  }),
);

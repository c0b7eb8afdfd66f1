import { defineCommand } from '../../linux/lib/index.ts';
import { lenient } from './lenient-command.ts';

/** A program of the control plane, in Docker and on a node whose files are not in use. */
export const onlyStatic = defineCommand(
  lenient({
    summary: 'Run a component of the control plane, as a static pod of the control-plane node',
    flags: {},
    run: (process) =>
      process.complain(`the lab's ${process.args[0]} runs only as a static pod of the control-plane node`),
  }),
);

/** CoreDNS or kube-proxy in Docker. */
export const onlyInCluster = defineCommand(
  lenient({
    summary: "Run a component of the cluster's network, in a pod of kube-system",
    flags: {},
    run: (process) => process.complain(`the lab's ${process.args[0]} runs only in a pod of kube-system`),
  }),
);

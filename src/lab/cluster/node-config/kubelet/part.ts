import { serverText } from '../../../../base/index.ts';
import { defineCommand, flag, printResult } from '../../../../linux/lib/index.ts';
import { kubeletVersion } from '../../../../nodes/kubelet/index.ts';
import type { NodeConfigPart } from '../types.ts';
import { kubeletFiles } from './default-files.ts';

const onlyAsService = serverText(
  'On a simulated node, the kubelet runs only as a service. See: systemctl status kubelet',
);

const kubelet = defineCommand({
  summary: 'The node agent of Kubernetes',
  details: onlyAsService,
  helpFlags: '-h',
  flags: { showsVersion: flag.boolean('--version', 'Print the version') },
  run: (process, { showsVersion }) =>
    showsVersion ? printResult(process, `Kubernetes ${kubeletVersion}`) : process.complain(onlyAsService),
});

/** The kubelet's files and its command. */
export const kubeletPart: NodeConfigPart = { files: kubeletFiles, commands: () => new Map([['kubelet', kubelet]]) };

import { say } from '../../../base/index.ts';
import { downloadRefusal, type Machine } from '../../shared/index.ts';
import type { BuildMachine } from './root.ts';

/** Lets a build of kubectl download remote bases and files. */
export function withDownloads(machine: Machine): BuildMachine {
  return {
    ...machine,
    async openRemote() {
      const refusal = downloadRefusal(machine);
      if (refusal !== undefined) throw new Error(say(refusal, machine.errors.t));
      const { createRemoteFiles, createToolDownloader } = await import('../../remote/index.ts');
      return createRemoteFiles(createToolDownloader(machine));
    },
  };
}

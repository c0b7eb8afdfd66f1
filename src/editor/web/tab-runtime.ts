import { realClock } from '../../platform/real/clock.ts';
import { createHttp2Client } from '../extension/runtime/http2-client.ts';
import type { HostingSite, Runtime } from '../extension/runtime/runtime.ts';
import { t } from '../extension/ui/l10n.ts';
import { availableInTab } from './available.ts';
import { callPage } from './call-page.ts';
import { startTabLab } from './lab/tab-labs.ts';
import { onDownloadNews } from './offline/downloads.ts';
import { stopWaitingCommands, type WaitWatch } from './offline/stop-waiting-command.ts';
import { panelFolder, tabScheme } from './page/page-commands.ts';
import { serveRunsInThread } from './runs-in-thread.ts';
import { startTabShell } from './tab-shell.ts';
import { uploadFile, uploadFiles } from './upload.ts';

const waitWatch: WaitWatch = {
  clock: realClock,
  onNews: onDownloadNews,
  describeStop: () =>
    t('Stopped, because there is no connection and Drydock is not fully downloaded yet. Try again with a connection.'),
};

/** The extension's runtime in a tab. Each part is loaded at its first use. A shell's next prompt waits for `saveWork`. */
export function createTabRuntime(saveWork: () => Promise<void>, site: HostingSite): Runtime {
  const loadShell = async () => (await import('./shell-in-process.ts')).startShellInProcess;
  return {
    fileScheme: tabScheme,
    panelFolder,
    available: availableInTab,
    download: (name, content) => callPage('download', name, Buffer.from(content).toString('base64')),
    upload: uploadFile,
    uploadFiles,
    site,
    startLab: startTabLab,
    connectToLab: createHttp2Client,
    runTool: async (...args) => (await import('./run-tool.ts')).runToolInThread(...args),
    startShell: (options) => stopWaitingCommands(options, (own) => startTabShell(own, loadShell, saveWork), waitWatch),
    startRunThread: (_, variables, listener) => serveRunsInThread(variables, listener),
    createLanguageClient: async (_, options) => (await import('./language/client.ts')).createWorkerClient(options),
  };
}

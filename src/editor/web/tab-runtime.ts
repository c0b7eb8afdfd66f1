import { createHttp2Client } from '../extension/runtime/http2-client.ts';
import type { Runtime } from '../extension/runtime/runtime.ts';
import { availableInTab } from './available.ts';
import { callPage } from './call-page.ts';
import { loadLab, startTabLab } from './lab/tab-labs.ts';
import { panelFolder, tabScheme } from './page/page-commands.ts';
import { startTabShell } from './tab-shell.ts';
import { uploadFile } from './upload.ts';

/** The extension's runtime in a tab. Each part is loaded at its first use. A shell's next prompt waits for `saveWork`. */
export function createTabRuntime(saveWork: () => Promise<void>): Runtime {
  const loadShell = async () => (await import('./shell-in-process.ts')).startShellInProcess;
  return {
    fileScheme: tabScheme,
    panelFolder,
    available: availableInTab,
    download: (name, content) => callPage('download', name, Buffer.from(content).toString('base64')),
    upload: uploadFile,
    startLab: startTabLab,
    connectToLab: createHttp2Client,
    readFolderKubeconfig: async (_, dataDir, folder) => (await loadLab()).readFolderKubeconfig(dataDir, folder),
    runTool: async (...args) => (await import('./run-tool.ts')).runToolInThread(...args),
    startShell: (options) => startTabShell(options, loadShell, saveWork),
    createLanguageClient: async (_, options) => (await import('./language/client.ts')).createWorkerClient(options),
  };
}

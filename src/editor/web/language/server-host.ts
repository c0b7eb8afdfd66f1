/**
 * Takes the place of `vscode-languageserver/node` and of tool-runner.ts in the language server. The server speaks over
 * a port, and its tools run in the extension's thread.
 */
import {
  BrowserMessageReader,
  BrowserMessageWriter,
  type Connection,
  createConnection as connect,
  type ProposedFeatures,
} from 'vscode-languageserver/browser';
import { readWorkerData } from '../../../platform/browser/bundles.ts';
import type { ToolJob, ToolResult } from '../../language/tool-files/node/run-tool.ts';
import { toolRequest } from './tool-request.ts';

export * from 'vscode-languageserver/browser';

let connection: Connection;

/** Connects to the client through the port that the Worker was started with. */
export function createConnection(features: typeof ProposedFeatures.all): Connection {
  const port = readWorkerData();
  connection = connect(features, new BrowserMessageReader(port), new BrowserMessageWriter(port));
  return connection;
}

/** Sends each job to the client. */
export const createToolRunner = () => (job: ToolJob) => connection.sendRequest<ToolResult>(toolRequest, job);

/** No thread is started. */
export const startToolWorker = undefined;

import type { BaseLanguageClient, LanguageClientOptions } from 'vscode-languageclient';
import type { ExportedFile } from '../../lessons/index.ts';
import { allNeeds, type Need } from '../needs.ts';
import { runDrydock, startClusterProcess } from './cluster-process.ts';
import { createHttp2Client } from './http2-client.ts';
import { createLanguageClient } from './language-process.ts';
import { startRunWorker } from './run-thread.ts';
import { startShellProcess } from './shell-process.ts';

/** The static site that serves the extension. */
export interface HostingSite {
  /** With a slash at the end. */
  readonly url: string;
  /** Never rejects. */
  publishedLessons(): Promise<PublishedLessons>;
  /** Asks the host again, and resolves with the files of its lessons. Undefined if they are out of reach or broken. */
  fetchPublishedFiles(): Promise<readonly ExportedFile[] | undefined>;
}

/** The lessons that a teacher has put beside the site. */
export interface PublishedLessons {
  /** It has a folder for each lesson, and may not exist. */
  readonly folder: string;
  /** False if the host's file was out of reach or broken. The folder then has the last good one's lessons. */
  readonly isCurrent: boolean;
}

/** All that depends on where the extension runs. Other files use it, and never ask where they are. */
export interface Runtime {
  /** The scheme of the URIs whose files `node:fs` can read. */
  readonly fileScheme: string;
  /** Where the panels' scripts are, below the extension's URI. */
  readonly panelFolder: string;
  /** What it has of the things that commands and lessons need. */
  readonly available: readonly Need[];
  /** Gives the user a file as a browser's download. Undefined if a save dialog reaches the user's disk. */
  readonly download: ((name: string, content: Uint8Array) => Promise<void>) | undefined;
  /** Lets the user choose a file with one of these endings, and resolves with a copy's path. Undefined like `download`. */
  readonly upload: ((endings: readonly string[]) => Promise<string | undefined>) | undefined;
  /** Lets the user choose several files, and resolves with their contents, or with undefined if the user cancels. */
  readonly uploadFiles: ((request: UploadRequest) => Promise<readonly UploadedFile[] | undefined>) | undefined;
  /** Only in a browser tab. */
  readonly site: HostingSite | undefined;
  readonly startLab: typeof startClusterProcess;
  readonly connectToLab: typeof createHttp2Client;
  readonly runTool: typeof runDrydock;
  readonly startShell: typeof startShellProcess;
  readonly startRunThread: typeof startRunWorker;
  /** Resolves with a client that starts the language server when it is started itself. */
  createLanguageClient(extensionPath: string, options: LanguageClientOptions): Promise<BaseLanguageClient>;
}

/** Which files the user may choose for an upload. */
export interface UploadRequest {
  readonly endings: readonly string[];
  readonly filesMax: number;
  readonly fileBytesMax: number;
}

/** A file of the user's computer. */
export interface UploadedFile {
  readonly name: string;
  /** Undefined if the file is larger than the request allows. */
  readonly content: Uint8Array | undefined;
}

const desktop: Runtime = {
  fileScheme: 'file',
  panelFolder: 'dist/webview',
  available: allNeeds,
  download: undefined,
  upload: undefined,
  uploadFiles: undefined,
  site: undefined,
  startLab: startClusterProcess,
  connectToLab: createHttp2Client,
  runTool: runDrydock,
  startShell: startShellProcess,
  startRunThread: startRunWorker,
  createLanguageClient,
};

let current = desktop;

/** The desktop's runtime, unless the entry has set another. Don't call it while a module loads. */
export const runtime = (): Runtime => current;

/** True if the runtime has all of these. */
export const isAvailable = (...needs: readonly Need[]): boolean =>
  needs.every((need) => current.available.includes(need));

/** Replaces the desktop's runtime. An entry calls this before it activates the extension. */
export function setRuntime(other: Runtime): void {
  current = other;
}

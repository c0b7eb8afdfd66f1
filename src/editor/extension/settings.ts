import * as vscode from 'vscode';
import { controlPlaneCounts } from '../../kubernetes/api/index.ts';
import type { Disposable } from '../../base/index.ts';
import { proxyVariables } from './proxy-variables.ts';

/** The user's settings, or their default values. */
export interface Settings {
  /** How many nodes the lab has. */
  readonly nodes: number;
  /** 1, 3 or 5. */
  readonly controlPlanes: number;
  /** The folder for the lab's data. Empty: the extension's own storage. */
  readonly dataDir: string;
  readonly unknownImages: 'error' | 'placeholder';
  /** Whether the scheduler prefers the fullest node. */
  readonly binPacking: boolean;
  /** Whether PID 1 ignores signals that it does not handle, as in Linux. */
  readonly strictInit: boolean;
  /** Whether the lab may fetch packages and versions of Node.js. */
  readonly downloads: boolean;
  readonly language: 'auto' | 'en' | 'ko';
  /** `lab`: the lab's terminal. `system`: the system's shell. `auto`: the lab's, unless the user wants their own tools. */
  readonly terminal: 'auto' | 'lab' | 'system';
  /** The kubectl for terminals: `path` is the user's own, `builtin` ours, and `auto` the user's if it exists. */
  readonly kubectl: 'auto' | 'builtin' | 'path';
  /** The docker for terminals: `installed` is the user's own. Both use the lab's engine. */
  readonly docker: 'builtin' | 'installed';
  /** `known`: lessons have a button only for commands that the learner knows. `all`: for all commands. */
  readonly lessonButtons: 'known' | 'all';
  /** False: the editor shows none of our diagnostics, completions and hovers. */
  readonly editorHelp: boolean;
  /** False if the lab starts only when the user asks for it. */
  readonly mayAutoStart: boolean;
}

/** The graph draws every node, and is made for so many. `drydock up` takes 5,000. */
const nodesMax = 100;

/**
 * Reads the current settings. Values of a wrong type, e.g. from a file that was edited by hand, count as the default.
 */
export function readSettings(): Settings {
  const config = vscode.workspace.getConfiguration('drydock');
  const nodes: unknown = config.get('nodes');
  const dataDir: unknown = config.get('dataDir');
  /** The first choice is the default. */
  const oneOf = <const T>(name: keyof Settings, choices: readonly [T, ...T[]]): T =>
    choices.find((choice) => choice === config.get(name)) ?? choices[0];
  return {
    nodes: typeof nodes === 'number' && Number.isInteger(nodes) ? Math.min(nodesMax, Math.max(1, nodes)) : 3,
    controlPlanes: controlPlaneCounts.find((count) => count === config.get('controlPlanes')) ?? 1,
    dataDir: typeof dataDir === 'string' ? dataDir : '',
    unknownImages: oneOf('unknownImages', ['error', 'placeholder']),
    binPacking: oneOf('binPacking', [false, true]),
    strictInit: oneOf('strictInit', [true, false]),
    downloads: oneOf('downloads', [true, false]),
    language: oneOf('language', ['auto', 'en', 'ko']),
    terminal: oneOf('terminal', ['auto', 'lab', 'system']),
    kubectl: oneOf('kubectl', ['auto', 'builtin', 'path']),
    docker: oneOf('docker', ['builtin', 'installed']),
    lessonButtons: oneOf('lessonButtons', ['known', 'all']),
    editorHelp: oneOf('editorHelp', [true, false]),
    mayAutoStart: config.get('autoStart') !== 'never',
  };
}

/** VS Code's proxy settings, as variables for our clients and child processes. */
export function readProxyVariables(): Record<string, string> {
  const config = vscode.workspace.getConfiguration('http');
  return proxyVariables((name) => config.get(name), process.env);
}

/** The variables that tell a terminal's tools about the proxy, and whether they may download. */
export function readNetworkVariables(): Record<string, string> {
  return { ...readProxyVariables(), ...(!readSettings().downloads && { DRYDOCK_DOWNLOADS: 'off' }) };
}

/** Calls `listener` when the user has changed a setting. */
export function onSettingChange(name: keyof Settings, listener: () => void): Disposable {
  return vscode.workspace.onDidChangeConfiguration(
    (event) => event.affectsConfiguration(`drydock.${name}`) && listener(),
  );
}

/** Changes the setting `language`: in the workspace if that has one, because it would hide the user's. */
export async function setLanguage(language: Settings['language']): Promise<void> {
  const config = vscode.workspace.getConfiguration('drydock');
  const { Global, Workspace } = vscode.ConfigurationTarget;
  await config.update(
    'language',
    language,
    config.inspect('language')?.workspaceValue === undefined ? Global : Workspace,
  );
}

import * as vscode from 'vscode';
import type { TreeIcon } from './tree-entry.ts';

/** The icons of the Cluster view. A pod, like most objects, has the icon of its health. */
export const icons: Readonly<Record<TreeIcon, vscode.ThemeIcon>> = {
  cloud: new vscode.ThemeIcon('cloud', new vscode.ThemeColor('charts.yellow')),
  info: new vscode.ThemeIcon('info'),
  node: new vscode.ThemeIcon('server'),
  namespace: new vscode.ThemeIcon('symbol-namespace'),
  folder: new vscode.ThemeIcon('folder'),
  section: new vscode.ThemeIcon('layers'),
  release: new vscode.ThemeIcon('package'),
  values: new vscode.ThemeIcon('settings'),
  more: new vscode.ThemeIcon('ellipsis'),
  ok: new vscode.ThemeIcon('pass', new vscode.ThemeColor('testing.iconPassed')),
  busy: new vscode.ThemeIcon('sync'),
  warning: new vscode.ThemeIcon('warning', new vscode.ThemeColor('charts.yellow')),
  error: new vscode.ThemeIcon('error', new vscode.ThemeColor('testing.iconFailed')),
  none: new vscode.ThemeIcon('circle-outline'),
};

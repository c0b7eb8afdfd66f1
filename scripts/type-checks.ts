/** Node.js' arguments for each run of the type checker. A run keeps its result, so the next one checks only what has changed. */
export const typeChecks: readonly { readonly name: string; readonly args: readonly string[] }[] = [
  { name: 'types', args: argumentsOf('.', 'types') },
  { name: 'types of the webviews', args: argumentsOf('webview', 'webview-types') },
];

function argumentsOf(project: string, cacheName: string): string[] {
  return [
    'node_modules/typescript/bin/tsc',
    '--noEmit',
    '--singleThreaded', // more threads repeat work
    '--incremental',
    ...['--tsBuildInfoFile', `.vscode-test/cache/${cacheName}.tsbuildinfo`],
    ...['--project', project],
  ];
}

/** Takes the place of `vscode-languageclient` for `import()`, which gets no named exports from a chunk of CommonJS. */
export { State } from 'vscode-languageclient/browser';

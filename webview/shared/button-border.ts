/**
 * The border colour of a secondary button. Dark themes give such a button no background, and in older versions of
 * VS Code no border either.
 */
export const secondaryBorder: string =
  'var(--vscode-contrastBorder, var(--vscode-button-secondaryBorder, color-mix(in srgb, currentColor 30%, transparent)))';

import { ownValue } from '../../../base/index.ts';
import { words } from '../../lib/words.ts';
import { fail, Unsupported } from './errors.ts';

/** The options of a Vim without a vimrc. */
export const defaultOptions = {
  autoindent: false,
  expandtab: false,
  fileformat: 'unix',
  ignorecase: false,
  joinspaces: true,
  list: false,
  number: false,
  paste: false,
  relativenumber: false,
  scrolloff: 0,
  shiftround: false,
  shiftwidth: 8,
  smartcase: false,
  smarttab: false,
  softtabstop: 0,
  tabstop: 8,
  wrap: true,
  wrapscan: true,
};

/** What `:set` changes. */
export type ViOptions = typeof defaultOptions;

const shortNames: Readonly<Record<string, keyof ViOptions>> = {
  ai: 'autoindent',
  et: 'expandtab',
  ff: 'fileformat',
  ic: 'ignorecase',
  js: 'joinspaces',
  nu: 'number',
  rnu: 'relativenumber',
  so: 'scrolloff',
  sr: 'shiftround',
  sw: 'shiftwidth',
  scs: 'smartcase',
  sta: 'smarttab',
  sts: 'softtabstop',
  ts: 'tabstop',
  ws: 'wrapscan',
};

/** These are common in a vimrc. Setting them is no error. */
const withoutEffect = words(`
  background bg backspace bs backup bk belloff bo cindent cin clipboard cb colorcolumn cc compatible cp cursorcolumn cuc
  cursorline cul encoding enc errorbells eb fileencodings fencs filetype ft hidden history hi hlsearch hls incsearch is
  laststatus ls listchars lcs mouse pastetoggle pt ruler ru showcmd sc showmatch sm showmode smd smartindent si swapfile
  swf syntax syn termguicolors tgc title visualbell vb wildmenu wmnu`);

/** Applies one argument of `:set`, and returns what to show. Throws ViError. */
export function setOption(options: ViOptions, argument: string): string {
  const [, prefix, typed = '', sign, operator, value] =
    /^(no|inv)?([a-z]+)(?:([?!&])|([-+^])?[=:](.*))?$/.exec(argument) ?? [];
  if (withoutEffect.includes(typed)) return `'${typed}' has no effect here`;
  const name = ownValue(shortNames, typed) ?? typed;
  const values: Record<string, boolean | number | string> = options;
  const old = ownValue(values, name);
  if (old === undefined || operator !== undefined) throw new Unsupported(`the option '${argument}'`);
  const invalid = (): never => fail(`E474: Invalid argument: ${argument}`);

  if (sign === '&') values[name] = defaultOptions[name as keyof ViOptions];
  else if (typeof old === 'boolean') {
    if (value !== undefined) invalid();
    if (sign === '?') return old ? name : `no${name}`;
    values[name] = sign === '!' || prefix === 'inv' ? !old : prefix === undefined;
  } else if (prefix !== undefined) invalid();
  else if (value === undefined) return `${name}=${old}`;
  else if (name === 'fileformat') values[name] = /^(?:unix|dos)$/.test(value) ? value : invalid();
  else {
    const least = name === 'tabstop' ? 1 : name === 'softtabstop' ? -1 : 0;
    values[name] = /^-?\d{1,3}$/.test(value) && Number(value) >= least ? Number(value) : invalid();
  }
  return '';
}

/** Call it when `paste` has changed. It turns off what alters typed text, and `nopaste` restores that from `saved`. */
export function switchPaste(options: ViOptions, saved: Partial<ViOptions>): void {
  const { paste, autoindent, expandtab, smarttab, softtabstop } = options;
  if (paste) Object.assign(saved, { autoindent, expandtab, smarttab, softtabstop });
  Object.assign(options, paste ? { autoindent: false, expandtab: false, smarttab: false, softtabstop: 0 } : saved);
}

/** The options as they act: some widths stand for others. */
export function effectiveOptions(options: ViOptions): Readonly<ViOptions> {
  const shiftwidth = options.shiftwidth || options.tabstop;
  return {
    ...options,
    shiftwidth,
    softtabstop: options.softtabstop < 0 ? shiftwidth : options.softtabstop,
  };
}

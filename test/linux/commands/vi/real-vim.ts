import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { closingKeys, type ViCase } from './vi-case.ts';

/** Vim can't forget the command for `.`, `;` or `n`, so each case starts after harmless ones. */
const script = String.raw`
set encoding=utf-8 nomore noesckeys noshowmode belloff=all report=9999 shortmess+=sI cmdheight=15 lazyredraw
set backspace=indent,eol,start nrformats=hex,bin comments=
call test_override('ui_delay', 1)
let results = []
function Run(case)
  enew!
  set bufhidden=wipe nopaste noet ts=8 sw=8 sts=0 noai noic noscs nosr nosta ws js cpo+=y undolevels=-1
  call setline(1, split(a:case.text, "\n", 1))
  normal! "_yl
  set cpo-=y undolevels=1000
  for name in split('abq0123456789-"', '\zs') | call setreg(name, []) | endfor
  call setcharsearch({'char': '@', 'forward': 1, 'until': 0})
  let @/ = 'never'
  execute 'set nonu' a:case.options
  call cursor(1, 1)
  let named = {'A': "\<Up>", 'B': "\<Down>", 'C': "\<Right>", 'D': "\<Left>", '3~': "\<Del>"}
  call feedkeys(substitute(a:case.keys, '\e\[\([A-D]\|3\~\)', {match -> named[match[1]]}, 'g'), 'tx')
  if reg_recording() != '' | call feedkeys('q', 'tx') | endif
  call add(g:results, join(getline(1, '$'), "\n"))
endfunction
for case in json_decode(join(readfile('cases.json')))
  call Run(case)
endfor
enew!
call setline(1, json_encode(results))
write results.json
qall!
`;

/** The text that Vim has after each case. All cases run in one process. */
export function runInVim(cases: readonly ViCase[]): string[] {
  const cwd = temporaryFolder();
  const closed = cases.map((each) => ({ ...each, keys: each.keys + closingKeys }));
  writeFileSync(path.join(cwd, 'cases.json'), JSON.stringify(closed));
  writeFileSync(path.join(cwd, 'run.vim'), script);
  // With -Z, random keys can't start a shell command.
  const flags = '-Z -u NONE -i NONE -N -n -T dumb --not-a-term -S run.vim'.split(' ');
  execFileSync('vim', flags, { cwd, stdio: 'ignore', timeout: 300_000, env: { ...process.env, LC_ALL: 'C.UTF-8' } });
  return JSON.parse(readFileSync(path.join(cwd, 'results.json'), 'utf8'));
}

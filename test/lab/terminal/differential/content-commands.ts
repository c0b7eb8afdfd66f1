import { ddWords } from '../../../../src/linux/commands/dd.ts';
import { type Draw, type Generator, words } from './generator.ts';

/** Splits a table at its line ends and double blanks, and quotes each part. */
const quoted = (table: string): readonly string[] =>
  table
    .trim()
    .split(/\s{2,}/)
    .map((part) => `'${part}'`);

const sedScripts = quoted(String.raw`
  s/1/9/  s/a/&&/g  s/:/=/2  s/A/x/Ip  s/\r$//  s/$/\r/  s/[\r\t]//g  1s/^\xEF\xBB\xBF//  s/한/\x26\n/  s/^a/\U&x\Ey/
  s|:|\||  s/\(a\):/\1/  s/(a|b): /\1/  s/a/\2/  s/[[:blank:]/]/_/g  s/a/b/d  s/a/b  y/ab\t/AB_/  y/ab/c/  deploy.yaml
  1d  $d  2,3d  /a/,/b/d  0,/a/s//x/  0d  1~2d  /b/,+1d  2,$!d  /^$/d  2q  2Q  $q5  p  $p  =  n;d  n;2,3d  2d;1,2p
  N;s/\n/,/  $!N;P;D  1!G;h;$!d  $!x  H;$g  G  :a;N;$!ba;s/\n//g  s/a/b/;t;d  s/a/b/;T;p  /a/{p;n}  2,3{d}
  /b/a\ x: 1  $a end  $a\  1i\top\r  2c new  2,3c new  $!c new  1r b  $r typo  a  0~2p`);

const awkPrograms = quoted(String.raw`
  1  NF  !seen[$0]++  $0 != ""  NR % 2  { print $2 }  { print v, NF, $1 }  { $1 = v } 1  { sub(/\r$/, "") } 1
  { gsub(/1/, "[&]") } 1  { print > "new" }  { print >> "t.tar" }  { print > "no/new" }  { printf "%s;", $0 }
  NR == FNR { a[$0]; next } $0 in a  BEGIN { RS = ": " } 1  END { print NR }  NR == 2 { exit 3 } 1  { print`);

const trSets = quoted(
  String.raw`a  ab  aab  a-z  A-Z  z-a  \r  \n  \r\n  \0  \200-\377  \357\273\277  a\-z  한  \t\v:`,
);
const trClasses = quoted(
  '[:lower:]  [:space:]  [:print:]  [:cntrl:]  [:alnum:]_  [:punct:]  [:xdigit:]  [:no:]  [=a=]',
);
const counts = words("0 1 2 3 -1 -2 -0 +0 +2 +3 40 1k 1kB 1b x ''");
const lists = words('1 2 2- -2 1,3 3,1 1-2,3 2-5,4-6 0 3-1 x');
const outputs = words('a a b new new l d no/new');

const input = (draw: Draw): string => (draw.chance(0.2) ? `<${draw.file()}` : draw.files());
const filter = (name: string, rest: Partial<Generator> = {}): Generator => ({
  line: (draw) => `${name} ${draw.flags} ${input(draw)} >out`,
  ...rest,
});

const zipper = (name: string): Generator => ({
  line(draw) {
    const operand = () =>
      draw.chance(name === 'gzip' ? 0.2 : 0.8) ? draw.pick(words('a.gz z.gz z t.tgz')) : draw.path();
    const command = `${name} ${draw.flags} ${draw.some(1, 2, operand).join(' ')}`;
    // GNU's gzip reads a folder in the disk's order.
    const once = draw.has('r') ? command : `${command} >out`;
    return draw.chance(0.2) ? `${once}; ${once}` : once;
  },
});

/** The commands that change what is in a file. */
export const contentCommands: Readonly<Record<string, Generator>> = {
  gzip: zipper('gzip'),
  gunzip: zipper('gunzip'),
  zcat: zipper('zcat'),
  tar: {
    values: {
      f: words('t.tar t.tar t.tar t.tar t.tgz new.tar ../new.tar'),
      C: words('d e e l typo'),
      exclude: words("a '*.yaml' d/s s './d' 'd/*' d/"),
      'strip-components': words('0 1 1 2 x'),
      warning: ['no-unknown-keyword'],
    },
    undrawn: { 'c x t f': 'each line has a mode and an archive', 'j J': 'they are refused' },
    line(draw) {
      const mode = draw.pick([...(draw.has('o') ? 'xt' : 'ccxxxxt')]); // with c, GNU's -o means the format of 1979
      const members =
        mode === 'c'
          ? draw.pick([draw.paths(), draw.paths(), '.', '', 'a -C d s ../b'])
          : draw.pick(['', '', '', '', 'a', './a', 'd/', 'd/a typo']);
      // GNU's tar may store a compressed archive in itself.
      const start = draw.chance(0.2)
        ? `${mode}fz ${members === '.' ? '../' : ''}t.tgz`
        : `${draw.flag(mode)} ${members === '.' ? `-f ${draw.has('z') ? '../' : ''}new.tar` : draw.flag('f')}`;
      return `tar ${start} ${draw.flags} ${members} ${mode === 'c' ? '' : '>out'}`;
    },
  },
  sed: {
    values: { e: sedScripts, f: ["<(echo 's/b/c/;2d')", 'typo'], i: words(".bak .bak 'e/*' '*~'") },
    line: (draw) =>
      `sed ${draw.has('E', 'r') && draw.has('e') ? '-E' : ''} ${draw.flags} ${!draw.has('i') && draw.chance(0.6) ? draw.flag('i') : ''} ${draw.has('e', 'f') ? '-e' : ''} ${draw.pick(sedScripts)} ${input(draw)} >out`,
  },
  awk: {
    values: { F: words(": t '\\t' '|' '[:,]'"), v: words("v=1 'v=a\\tb' OFS=- v"), f: ['<(echo NR==2)', 'typo'] },
    line: (draw) => `awk ${draw.flags} ${draw.has('f') ? '' : draw.pick(awkPrograms)} ${input(draw)} >out`,
  },
  sort: filter('sort', {
    values: {
      k: words('1 2 1,1 2,2 2n 2,2nr 1.2 1.2,1.3 2b 2.2b,2.3b 1f 1V 3,2 0 x'),
      t: [':', "' '", '.', 'ab'],
      o: outputs,
    },
  }),
  uniq: {
    values: { f: words('0 1 2 x'), s: words('1 4'), w: words('0 1 4') },
    line: (draw) =>
      `uniq ${draw.flags} ${draw.file()} ${draw.pick(['>out', '>out', 'new', 'e/new', 't.tar', 'no/new', 'b new'])}`,
  },
  dd: {
    values: {
      ...ddWords,
      ...Object.fromEntries(words('bs ibs obs').map((name) => [name, words('1 2 3c 2x2 1k 1kB 0')])),
      ...Object.fromEntries(words('count skip seek').map((name) => [name, words('0 1 2 5 x')])),
      // Whether these work depends on the disk or the system.
      iflag: ddWords.iflag.filter((word) => !/direct|binary|text/.test(word)),
      oflag: ddWords.oflag.filter((word) => !/direct|binary|text/.test(word)),
      if: [...Array(5).fill("'한 글.yaml'"), 'typo'], // GNU's may never end if this is a folder or the output
      of: outputs,
    },
    line: ({ flag, flags, pick }) =>
      `dd ${flag('if')} ${flag('of')} ${pick(['', 'bs=2'])} ${pick(['', 'conv=notrunc'])} ${flags}`.replace(
        /--(\w+)[ =]/g,
        '$1=',
      ),
  },
  tee: { line: (draw) => `tee ${draw.flags} ${draw.some(0, 3, draw.target).join(' ')} <<<$'a\\r\\n\\xff' >out` },
  cat: { line: (draw) => `cat ${draw.flags} ${input(draw)} ${draw.flags ? '>out' : draw.pick(['>out', '>a', '>>b'])}` },
  head: filter('head', { values: { n: counts, c: counts } }),
  tail: filter('tail', {
    values: { n: counts, c: counts, s: ['1', 'x'] },
    undrawn: { 'f F follow': 'it would never end' },
  }),
  cut: {
    values: { f: lists, c: lists, b: lists, d: [':', ':', "' '", "''", 'ab'], 'output-delimiter': words("_ '->' ''") },
    line: (draw) => `cut ${draw.flags} ${draw.has('f', 'c', 'b') ? '' : draw.flag('f')} ${input(draw)} >out`,
  },
  tr: {
    line({ flags, has, pick, chance, file }) {
      const first = pick(chance(0.3) && (has('d') || !has('c', 'C')) ? trClasses : trSets);
      const second = chance(has('d') ? 0.3 : 0.9)
        ? pick(has('d') ? trSets : [...trSets, "'[x*]y'", "'[x*2]y'", "''"])
        : '';
      return `tr ${flags} ${first} ${second} <${file()} >out`;
    },
  },
  base64: {
    values: { w: words('0 5 x') },
    undrawn: { D: 'only macOS has it' },
    line: (draw) => `base64 ${draw.file()} | base64 ${draw.flags} ${draw.pick(['', '', draw.files()])} >out`,
  },
  nl: filter('nl', {
    values: {
      b: words('a t n x'),
      n: words('ln rn rz x'),
      w: words('1 3 0'),
      s: words(". ''"),
      v: words('0 -2 99'),
      i: words('2 x'),
    },
  }),
  tac: filter('tac'),
  // The original stops at bytes that are not UTF-8.
  rev: {
    line: (draw) =>
      `printf '${draw.pick(['ab\\r\\n한😀\\n', 'a b\\nxy'])}' >new; rev ${draw.flags} ${draw.pick(['', 'typo'])} new >out`,
  },
  shuf: {
    values: { i: words('1-5 3-2 5-1 x'), n: words('0 99 x'), o: ['out'] },
    line: (draw) => `shuf ${draw.flags} ${draw.has('i') ? '' : draw.files()} >out && sort -o out out`,
  },
};

import type { ViCase } from './vi-case.ts';

const texts = [
  'kind: Pod\nmetadata:\n  name: web\n  labels: {app: web, tier: "front end"}\n\nspec:\n  containers:\n  - image: nginx:1.27\n    args: ["-c", \'echo (a b)\']\n    port: 80',
  '# 웹 서버 web을 설정\ndata:\n  인사: "안녕 하세요" (a)\n  name: 한글 e 9\n\n\n  end: [가, 나]',
  'server {\n\tlisten 80;\n\tif (a (b) e) {\n\t\treturn "Web a.";  \n\t}\n  \n}\nThe end. A web -1',
];
const optionSets = ['', 'et ts=2 sw=2', 'et sw=2 sts=2 ai', 'ai ts=4 sw=4 ic'];
const list = (words: string): string[] => words.split(' ').map((word) => word.replaceAll('␣', ' '));
const countedMotions = list('h j j j k l l w w W b B e E ge gE $ + - _ | G gg } { fe Fa t: Te f␣ ; , n N * # ␣');
const plainMotions = list("0 ^ % g_ /web\r ?a\r /e.\r /^␣\r /\\d\\+\r `a 'a");
const objects = list('iw aw iW aW i" a" i\' i( a( i{ a{ i[ a] ip ap');
const typings = list('x new␣ 값␣1 a:\rb \tk ␣␣ ab\bc \b\b a␣b\x17 \r\r \x14t \x04 z\x15');
const edits = list('x X dd dd D J gJ p p P yy Y >> << ~ rz r한 . . u u \x12 \x01 \x18 gUU');
const ranges = list('   % % 2 2,4 .,$ .,+1 $ /a/ 1;+2');
const exCommands = list(
  'd y > < j m0 m$ t. co0 pu sort s/e/E/ s/a/[&]/g s/^/#␣/ s/\\s*$// s/\\(\\w\\+\\):/\\U\\1=/ s/␣/\\r/ s/\\<web\\>/앱/g s/\\v(a|e)+/-/g g/a/d v/:/d g/e/s/$/!/ g/^/m0 norm␣A;',
);

/** A seeded sequence of two to eight commands. */
export function randomCase(seed: number): ViCase {
  let state = Math.imul(seed, 0x9e3779b1);
  const pick = <T>(choices: readonly T[]): T => {
    state = (Math.imul(state ^ (state >>> 15), 1664525) + 1013904223) >>> 0;
    return choices[Math.floor((state / 2 ** 32) * choices.length)] as T;
  };
  const count = () => pick(['', '', '', '', '2', '3']);
  const motion = () => (pick([0, 1, 1, 1]) ? count() + pick(countedMotions) : pick(plainMotions));
  const target = () => (pick([0, 1, 1]) ? motion() : pick(['', '', '', '2']) + pick(objects));
  const typing = () => `${pick(typings)}\x1b`;
  const selection = () => pick(['v', 'V', '\x16', '\x16j']) + target() + pick(['', '', 'o', motion()]);
  const commands = [
    motion,
    motion,
    () => pick(['ma', 'jj', 'jw', 'yiw']),
    () => count() + pick(edits),
    () => count() + pick(edits),
    () => pick(['"a', '"A', '"0', '"1', '"_']) + pick(['yy', 'dw', 'dd', 'p', 'P']),
    () => pick(list('d d d y > < gU g~')) + target(),
    // If the motion fails, the text is read as commands. These letters are none.
    () => `c${target()}새글\x1b`,
    () => count() + pick(list('i a I A o O s R')) + typing(),
    () => pick(list('cc C S')) + typing(),
    () => `${selection()}${pick(list('d x y > < 2> ~ U J rz p D Y c새 I새 A새 :s/^/#/\r'))}\x1b`,
    () => `:${pick(ranges)}${pick(exCommands)}\r`,
    () => `qq${pick(list('x A!\x1b dw >>'))}${motion()}q${count()}@q`,
  ];
  const keys = Array.from({ length: pick([2, 3, 4, 5, 6, 8]) }, () => pick(commands)()).join('');
  return { text: pick(texts), options: pick(optionSets), keys: pick(['', 'jjw', '4G3w', 'G']) + keys };
}

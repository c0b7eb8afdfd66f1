import type { ViCase } from './vi-case.ts';

const text = 'name: web\nspec:\n  image: "a/nginx:1.09"\n\tport: [80, 0x0f]\n\n  설명: 웹 😀 Web';

/** What people type, and what the random sequences leave out. A bar separates the cases. */
const keys = [
  '$ciwapp|ccname: api|\x16jI  |:set sw=2 et\rVj>.|jdG|:%s/web/app/g\r|ddp|xp|yyjVp|yiwjviwp|\x16jj$A;|Vjyu3Gp|dGuu\x12|dGia',
  'jjci"x|4Gdi[|Gf😀x|Gf😀rx|Gf😀a😀\b!|3G$hh\x01|4Gfx5\x01|vj\x1bGgvd|l\x16jlOhd|A1\x1bGgi2|dddd"1p.|i\x0fA;\x1b0x|A\x0foa\x1bkx|wr\r|50%x|G``x',
  'A\x1b[D\x1b[Bx\x1b[3~\x1bj.|ia\x1b[Cb\x1bu|A\x0f0#|yiwA\x12"|i\x16\t|Rabc\b\b|qaI#\x1bjq@a@@|:d\r@:|:dx\b\r|:2d\r:\x1b[A\r',
  ':%s/e/E/gc\rynyq|:%s/e/\\r/gc\rna|:s/e/E/\rj&|:s/e/E/\r:%&g\r|:%s#a/#b/#\r|:%s/a\\///\r|:%s/: \\zs.*/x/\r|:%s/\\w\\+\\ze:/\\u&/\r',
  ':%s/x*/-/g\r|:%s/.\\{-}e//\r|:%s/\\d\\{2}/N/g\r|:%s/[[:space:]]\\+//\r|:%s/[^a-z]//g\r|:%s/\\V1./x/\r|:%s/web\\c/x/\r|:%s/\\<웹\\>/앱/\r',
  '/web\r:%s//x/i\r|:%s/e//gn\r|:set ai paste\rjjoa\x1b:set nopaste\rkob|:g/^$/d\r|:g!/e/norm I#\r|:g/e/t.\r|:/spec/,/port/>>\r|:2d 2\r|:2y a\r:0pu a\r|:sort! i\r|:sort n\r',
  ':set et ts=2\r:retab\r|:set ai paste et\rjjo\tx|:set ic scs\r/Web\rx|:set nows\rG/name\rx|:set sr sw=4\rjj>>|:set sta sw=2\ri\t\t\bx|:set sts=4\ri\t\t\t\bx',
].flatMap((line) => line.split('|'));

/** Cases with chosen keys. */
export const habits: readonly ViCase[] = [...keys, ':%s/web\\|spec/x/ | 1d\r'].map((each) => ({
  text,
  options: '',
  keys: each,
}));

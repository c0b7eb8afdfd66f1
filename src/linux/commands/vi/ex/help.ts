/** What `:help` and `vi --help` show. */
export const viHelp = `Type     i a I A o O R, then Esc      Save, quit  :w :wq :q :q! ZZ
Move     h j k l w b e 0 ^ $ gg G { } % f t ; 'a Ctrl-D Ctrl-U
Edit     x r s ~ J p P dd yy cc >> <<   u undoes, Ctrl-R redoes, . repeats
Operate  d c y > < gu gU, then a move or one of iw aw i" i( i{ i[ ip
Select   v V Ctrl-V (or Ctrl-Q), then an operator, I or A
Search   /TEXT ?TEXT n N *            Macros  qa ... q, then @a
Lines    :%s/OLD/NEW/g :g/TEXT/d :2,5d :m :t :sort :normal :retab :r :e
Options  :set et ts=2 sw=2 ai nu list paste ic, also in ~/.vimrc`;

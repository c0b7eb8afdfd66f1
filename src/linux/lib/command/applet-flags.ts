// Recorded from the BusyBox of alpine:3.17, alpine:3.24 and busybox:1.38. Those of adduser and addgroup are from its source.

/**
 * Of the flags that the lab's commands have, those that BusyBox accepts too. A command that is missing here is not
 * checked. When you add a flag to a command, try it in BusyBox.
 */
export const flagsByApplets: Readonly<Record<string, string>> = {
  addgroup: '-g -S --gid --system',
  adduser: `-u -g -G -h -s -S -H -D --uid --ingroup --home --shell --gecos --system --no-create-home
    --disabled-password`,
  arp: '-i -a -n -v -H -A',
  base64: '-d -i -w',
  basename: '-a -s',
  cat: '-n -b -A -e -t -v -u',
  chmod: '-R -f -v -c',
  chown: '-R -f -v -c -h -H -L -P --recursive --silent --quiet --verbose --changes',
  cmp: '-s --silent --quiet',
  comm: '-1 -2 -3',
  cp: `-r -R -a -p -d -L -H -P -i -n -u -f -v -T --recursive --archive --interactive --no-clobber --update --force
    --verbose`,
  cut: '-f -b -c -d -s -n --output-delimiter',
  date: '-u -d -r -s -I -R --utc --date --reference --set',
  dd: `conv=notrunc conv=sync conv=fsync conv=noerror iflag=count_bytes iflag=skip_bytes iflag=fullblock iflag=direct
    oflag=append oflag=seek_bytes oflag=direct status=none status=noxfer`,
  df: '-a -T -P -h -k -m',
  diff: `-u -U -q -s -r -N -w -b -i --unified --brief --report-identical-files --recursive --new-file
    --ignore-all-space --ignore-space-change --ignore-case`,
  du: '-s -a -c -d -h -k -m',
  env: '-i -u --unset',
  find: `-name -iname -path -regex -type -size -mtime -newer -empty -maxdepth -mindepth -print -print0 -prune -delete
    -exec`,
  fold: '-b -s -w',
  'grep egrep fgrep': '-E -F -e -f -i -v -w -x -m -c -o -q -l -L -n -H -h -A -B -C -r -R -a -I -s --color',
  'gunzip zcat': '-c -d -t -k -f -q -v -n --stdout --test --force --no-name',
  gzip: `-c -d -t -k -f -q -v -1 -2 -3 -4 -5 -6 -7 -8 -9 -n --stdout --decompress --test --force --quiet --verbose
    --fast --best --no-name`,
  head: '-n -c -q -v',
  hexdump: '-C -b -c -d -o -x -n -v',
  hostname: '-i -s -f -d -v',
  id: '-u -g -G -n -r',
  ip: '-4 -6 -0 -family -oneline',
  less: '-s -E',
  ln: '-s -f -n -T -v',
  ls: '-a -A -l -n -g -h -s -i -1 -t -S -r -F -p -d -R -L -H --color',
  'md5sum sha256sum': '-c -s -w -b -t',
  mkdir: '-p -m -v --parents --mode --verbose',
  mktemp: '-d -p -t -u -q --directory --dry-run --quiet',
  more: '-s -e -u',
  mv: '-f -i -n -v -T --force --interactive --no-clobber --verbose',
  nc: '-l -k -p -u -z -w -v -e -n -i',
  netstat: '-t -u -w -l -a -p -r -n -e',
  nl: `-b -w -s -v -i -p --body-numbering --number-width --number-separator --starting-line-number --line-increment
    --no-renumber`,
  nproc: '--ignore --all',
  od: '-b -c -d -o -x -t -A -N -v',
  paste: '-s -d',
  'pgrep pkill': '-f -x -o -n -l -a',
  pidof: '-s',
  ping: '-c -i -W -w -s -q -4 -n -6',
  ps: '-o -f -l -e -A -a -T -d -Z',
  pwd: '-L -P',
  readlink: '-f -n',
  realpath: '',
  rm: '-r -R -f -i -v',
  rmdir: '-p --parents',
  route: '-n -e',
  sed: '-e -f -n -E -r -i --expression --file --quiet --silent --regexp-extended --in-place',
  seq: '-s -w',
  shuf: '-e -i -n -o',
  sort: '-k -t -r -n -g -h -V -M -f -b -d -i -u -s -c -m -o',
  stat: '-c -L',
  sync: '-d -f',
  sysctl: '-a -A -n -w -q -e',
  tail: '-n -c -f -F -s -q -v',
  tar: `-c -x -t -f -v -z -j -J -O -h -m -p -k -o -C --create --extract --list --file --verbose --gzip --exclude
    --strip-components --to-stdout --dereference --touch --numeric-owner --no-same-permissions --overwrite
    --no-same-owner --directory`,
  tee: '-a -i',
  time: '-p',
  timeout: '-s -k',
  top: '-b -n -d -H',
  touch: '-c -d -t -r -h -a -m',
  tr: '-d -s -c -C',
  truncate: '-s -c',
  uname: '-a -s -n -r -v -m -p -i -o --all --kernel-name --nodename --kernel-release --machine --operating-system',
  uniq: '-c -d -u -i -f -s -w',
  uptime: '-s',
  watch: '-n -d -t -x',
  wc: '-l -w -m -c -L',
  wget: `-O -P -c -n -q -S -U -T -t -Y --output-document --directory-prefix --continue --no-clobber --spider --quiet
    --no-verbose --server-response --post-data --post-file --header --user-agent --timeout --tries --proxy
    --no-check-certificate`,
  which: '-a',
  xargs: '-n -I -i -0 -a -r -P -t --no-run-if-empty',
};

/** The flags that older releases of Alpine lack, with the first release that may have them. */
export const firstAlpineReleases: Readonly<Record<string, number>> = {
  'cmp --quiet': 318,
  'cmp --silent': 318,
  'more -e': 318,
  'sort -h': 318,
  'cut --output-delimiter': 325,
  'watch -x': 325,
};

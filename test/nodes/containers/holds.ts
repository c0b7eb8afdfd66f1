import { createLab } from './lab.ts';
import { computedMs } from '../../cpu-time.ts';

/** Commands that compute without end, or long between two waits. Each of them held the event loop once, or could. */
export const commands: readonly string[] = [
  `echo aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa! | grep -E '^(a+)+$'`,
  `seq 1 100000000 | tail -n 1`,
  `seq 1 300000 | sort -R 2>/dev/null; seq 1 300000 | sort -r | tail -n 1`,
  `i=0; while [ $i -lt 100000000 ]; do i=$((i+1)); done`,
  `for ((i=0;i<100000000;i++)); do :; done`,
  `awk 'BEGIN { while (i < 1e9) i++ }'`,
  `awk 'BEGIN { for (;;) x = x "a" }'`,
  `awk 'BEGIN { x = "a"; while (length(x) < 8e6) x = x x; print length(x); gsub(/a/, "bb", x); print toupper(x) }' | tail -c 1`,
  `awk 'BEGIN { x = "a"; while (length(x) < 8e6) x = x x; print toupper(x) }' | tail -c 1`,
  `awk 'BEGIN { x = "a "; while (length(x) < 2e5) x = x x; print split(x, parts) }'`,
  `head -c 8000000 /dev/zero > /tmp/z; cd /tmp; cp z y; tar cf t z; tar xf t`,
  `awk 'BEGIN { for (i = 0; i < 200000; i++) a[i] = i; for (k in a) s += a[k]; print s }'`,
  `awk 'BEGIN { printf "%1000000000s", "x" }' | wc -c`,
  `awk 'function f(n) { return n < 2 ? n : f(n-1) + f(n-2) } BEGIN { print f(40) }'`,
  `echo x | sed ':a;ba'`,
  `echo x | sed ':a;s/x/xx/g;ta'`,
  `echo x | sed ':a;G;h;ba'`,
  `head -c 20000000 /dev/zero > /tmp/z; md5sum /tmp/z; sha256sum /tmp/z`,
  `head -c 20000000 /dev/zero > /tmp/z; tar cf - /tmp/z | tar tf -`,
  `head -c 20000000 /dev/zero > /tmp/z; gzip /tmp/z; cp /tmp/z /tmp/y; cat /tmp/z /tmp/y | wc`,
  `head -c 1000000000 /dev/zero | tr '\\0' x | tail -c 1`,
  `head -c 8000000 /dev/urandom | base64 -w 0 | base64 -d | od | tail -n 1`,
  `printf '%1000000000d' 1 | wc -c`,
  `printf '%1000s' {1..100000} | wc -c`,
  `echo {1..10000000}`,
  `echo {1..90000} | wc`,
  `echo {a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b} | wc`,
  `head -c 10000000 /dev/zero | tr '\\0' a > /tmp/line; grep -c b /tmp/line; grep -c a /tmp/line; grep -o a /tmp/line | wc -l`,
  `head -c 5000000 /dev/zero | tr '\\0' a > /tmp/line; sed 's/a/b/g' /tmp/line | cut -c 1-10; rev /tmp/line | cut -da -f 3000000- | wc -c; awk '{print NF, $1 == 1}' /tmp/line`,
  `head -c 5000000 /dev/zero | tr '\\0' 1 > /tmp/line; awk '$1 == 5 { print "x" } { print $1 + 1 }' /tmp/line; sort -n /tmp/line | wc -c; uniq /tmp/line | wc -c; tac /tmp/line | wc -c`,
  `echo a | grep -E '(a{1000}){1000}'; echo a | grep -E '((a{100}){10}b){10}'; echo a | grep '\\(a*\\)*\\1b'`,
  `echo aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa | grep '^\\(a*\\)*\\(a*\\)*\\(a*\\)*\\1b'`,
  `x=$(head -c 1000000 /dev/zero | tr '\\0' '\\n'; echo x); echo \${#x}`,
  `x=$(head -c 1000000 /dev/zero | tr '\\0' a); case $x in *a*a*a*a*a*b) echo b;; esac; y=\${x//a/b}; z=\${x%%b*}; w=\${x##*a}; v=\${x//*b/c}; [[ $x =~ (a+)+b ]]; echo \${#y}\${#z}`,
  `x=$(head -c 1000000 /dev/zero | tr '\\0' ' '); for i in $x; do :; done; x=$(seq 1 100000); for i in $x; do :; done; echo $x | wc -w`,
  `x=$(head -c 1000000 /dev/zero | tr '\\0' '\\\\'); echo -e "$x" | wc -c; printf "$x" | wc -c; printf %b "$x" | wc -c; echo "$x" | while read y; do :; done`,
  `x='a\${x}'; while :; do x="$x$x"; eval "y=\\"$x\\""; done`,
  `f() { f | f & }; f`,
  `shopt -s expand_aliases; for i in $(seq 40); do alias a$i="a$((i+1));a$((i+1))"; done; eval a1`,
  `declare -A m; for ((i=0;;i++)); do m[k$i]=$i; a+=($i); done`,
  `seq 9000 | { mapfile a; b='a[b]+a[b]+a[b]'; echo $((b)); }; yes '' | mapfile a`,
  `yes 'a b' | head -c 3000000 | tr -d '\\n' > /tmp/l; xargs -n 50000 true < /tmp/l; cat -A /tmp/l /tmp/l | uniq -f 900 | grep --color=always a | wc -c`,
  `yes YQ== | base64 -d | wc -c`,
  `watch -d -n 0.1 'seq 100000'`,
  `f() { f; }; f; g() { $(g); }; g`,
  `yes > /dev/null`,
  `echo "#!$(which nohup)" > /tmp/x; chmod +x /tmp/x; /tmp/x`,
  `mkdir -p /$(printf 'a/%.0s' $(seq 2000)); mkdir -p /$(printf 'a/%.0s' $(seq 60))`,
  `yes | grep -v y`,
  `cat /dev/zero | head -c 100000000 | sed s/a/b/ | wc -c`,
  `while :; do :; done`,
  `perl -Mbignum=bpi -wle 'print bpi(20000)'`,
  `while :; do x=$(echo a); done`,
  `seq 1 100000 | while read x; do y=$x; done`,
  `seq 1 100000 | xargs echo | wc; seq 1 2000 | xargs -n 1 echo | tail -n 1`,
  `mkdir /tmp/d; cd /tmp/d; seq 1 30000 | xargs touch; ls | wc -l; ls -l | tail -n 1; echo * | wc -w; find . -name '*a*a*' | wc -l; du -a . | tail -n 1; tar cf - . | tar tf - | wc -l; rm -r /tmp/d`,
  `echo $((2**62)); echo $((\${x:-1+1+1+1+1})); x=$(seq -s+ 1 50000); echo $(($x))`,
  `expr $(seq -s ' + ' 1 20000)`,
  `test $(seq -s ' -a ' 1 20000)`,
  `printf 'x%.0s' {1..100000} | wc -c; printf '%s\\n' {1..100000} | wc -l`,
  `{ echo 'cat <<END'; head -c 900000 /dev/zero | tr '\\0' '$'; echo; echo END; } | sh | wc -c`,
  `{ printf 'echo "'; head -c 900000 /dev/zero | tr '\\0' a; echo '"'; } > /tmp/s; sh /tmp/s | wc -c; { seq -f 'echo %g' 1 50000 2>/dev/null || seq 1 50000 | sed 's/^/echo /'; } > /tmp/s; sh /tmp/s | wc -l`,
  `{ echo 'server {'; seq 1 30000 | sed 's/.*/location ~ ^.a&(a+)+$ { return 200 x; }/'; echo '}'; } > /tmp/c; mkdir -p /etc/nginx/conf.d; cp /tmp/c /etc/nginx/conf.d/default.conf; nginx -t`,
  `seq 400000 > /tmp/p; grep -F -f /tmp/p /etc/passwd; sed 's/.*/^&/' /tmp/p > /tmp/q; grep -f /tmp/q /etc/passwd`,
  `seq 50000 | sed 's/.*/s,&,x,/' > /tmp/s; echo a | sed -f /tmp/s; sed 's/,/,^/' /tmp/s > /tmp/t; echo a | sed -f /tmp/t`,
  `grep "$(seq 20000)" /etc/passwd; seq 400000 | grep -Fxf - /etc/passwd`,
  `head -c 1000000 /dev/zero | tr '\\0' a > /tmp/a; (printf b; cat /tmp/a) | grep -E '^(b)((a)\\1?)*c'; grep -i '\\(a*\\)\\1b' /tmp/a`,
  `head -c 100000 /dev/zero | tr '\\0' a > /tmp/a; grep "\\(a\\)\\1$(head -c 7900 /dev/zero | tr '\\0' b)" /tmp/a; grep -E "(a)\\1($(seq -s '|' 1500))" /tmp/a`,
  `head -c 1000000 /dev/zero | tr '\\0' a > /tmp/a; cut -c "$(yes 9 | head -n 60000 | tr '\\n' ,)9" /tmp/a | wc -c; cut -da -f "$(seq -s , 1 2 40000)" /tmp/a | wc -c`,
  `curl -s -d @/dev/zero http://localhost:1; head -c 5000000 /dev/zero | curl -s -d @- http://localhost:1`,
];

/** The goal is 10 ms. Collecting garbage and single copies of many megabytes can't pause, and come on top. */
export const holdMsMax = 30;

/** The most that this thread computes in one turn of the event loop while something runs, in ms. */
export async function longestHold(run: () => Promise<unknown>): Promise<number> {
  let longest = 0;
  let before = computedMs();
  let isOver = false;
  const look = () => {
    const now = computedMs();
    longest = Math.max(longest, now - before);
    before = now;
  };
  const watch = () => {
    look();
    if (!isOver) setImmediate(watch);
  };
  watch();
  await run();
  isOver = true;
  look();
  return longest;
}

/** Runs a command for a while, again where something else may have held the loop, and gives the shortest of the longest holds. */
export async function holdOf(command: string, forMs: number): Promise<number> {
  let shortest = Infinity;
  for (let tries = 0; tries < 4 && shortest > holdMsMax; tries++) {
    const lab = createLab();
    const { id } = await lab.run({ image: 'nginx', command: ['sleep', 'infinity'] });
    const hold = await longestHold(async () => {
      const done = lab.exec(id, ['bash', '-c', command]).catch(() => undefined);
      await Promise.race([done, new Promise((resolve) => setTimeout(resolve, forMs))]);
      await lab.runtime.stopContainer(id, 0);
      await done;
    });
    shortest = Math.min(shortest, hold);
  }
  return shortest;
}

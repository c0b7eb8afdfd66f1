import { describe, expect, it } from 'vitest';
import { keys, openTerminal } from './terminal-user.ts';

const profile = `
mkdir -p 'my dir' charts /root/notes /usr/local/bin
: > 'my dir/a&b.yaml'; : > 파드.yaml; : > pod-a.yaml; : > pod-b.yaml; : > .hidden; : > chart.txt
cat > /usr/local/bin/kubectl <<'END'
#!/bin/sh
echo noise >&2
case "$*" in
  '__complete get po') echo pods ;;
  '__complete -n shop get pods '*) printf 'web-1\\tRunning\\nweb-2\\n:4\\n' ;;
  '__complete logs '*) sleep 100 ;;
esac
END
chmod +x /usr/local/bin/kubectl
alias k=kubectl ks='k -n shop'
NAMESPACE=shop`;

describe('Tab', () => {
  it.each([
    ['kubec', 'kubectl '],
    ['ls | A=1 unali', 'ls | A=1 unalias '],
    ['echo "$(kubec', 'echo "$(kubectl '],
    ['cat my', 'cat my\\ dir/'],
    ['cat my\\ dir/', 'cat my\\ dir/a\\&b.yaml '],
    ['cat "my dir/a', 'cat "my dir/a&b.yaml" '],
    ['cat 파', 'cat 파드.yaml '],
    ['cat p', 'cat pod-'],
    ['cat .h', 'cat .hidden '],
    ['cd ch', 'cd charts/'],
    ['ls ~/no', 'ls ~/notes/'],
    ['ls $HOME/no', 'ls $HOME/notes/'],
    ['echo >chart.', 'echo >chart.txt '],
    ['echo $NAMES', 'echo $NAMESPACE'],
    ['echo "${NAMES', 'echo "${NAMESPACE}'],
    ['kubectl get po', 'kubectl get pods '],
    ['watch -n 1 k get po', 'watch -n 1 k get pods '],
    ['ks get pods ', 'ks get pods web-'],
    ['k -n $NAMESPACE get pods web-2', 'k -n $NAMESPACE get pods web-2 '],
    ['k apply -f pod-a', 'k apply -f pod-a.yaml '],
    ['k apply --filename=pod-a', 'k apply --filename=pod-a.yaml '],
    ['k describe pod ', 'k describe pod '],
    ['cp --rec', 'cp --recursive '],
    ['cp -- --rec', 'cp -- --rec'],
    ['timeout 1 ls --sig', 'timeout 1 ls --sig'],
    ['read --h', 'read --help '],
    ['# kubec', '# kubec'],
  ])('completes %s', async (typed, completed) => {
    const user = await openTerminal({ profile });
    expect(await user.type(typed, '\t')).toEqual([`$ ${completed}‸`]);
  });

  it('lists the choices the second time', async () => {
    const user = await openTerminal({ profile });
    expect(await user.type('ls ', '\t')).toEqual(['$ ls ‸']);
    expect(await user.type('\t')).toEqual([
      ...['$ ls', 'chart.txt   my dir/     pod-b.yaml', 'charts/     pod-a.yaml  파드.yaml', '$ ls ‸'],
    ]);
  });

  it.each([
    ['a key', 'x', ['$ k logs x‸']],
    ['Ctrl-C', keys.ctrlC, ['$ k logs ^C', '$ ‸']],
    ['two seconds', '', ['$ k logs ‸']],
  ])('ends a tool that does not answer after %s', async (_, key, rows) => {
    const user = await openTerminal({ profile });
    const count = () => user.shell.process.system.processes.length;
    const before = count();
    await user.type('k logs ', '\t');
    expect(count()).toBeGreaterThan(before);
    await (key === '' ? user.wait(2000) : user.type(key));
    expect([user.screen(), count()]).toEqual([rows, before]);
  });
});

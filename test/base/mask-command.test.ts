import { expect, it } from 'vitest';
import { maskCommand, maskInstruction } from '../../src/base/index.ts';

it.each([
  [['redis-server', '--requirepass', 'hunter2', '--port', '1'], 'redis-server --requirepass *** --port 1'],
  [['redis-server', '--requirepass', 'two words'], 'redis-server --requirepass ***'],
  [['redis-server', '--requirepass hunter2'], "redis-server '--requirepass ***"],
  [['app', '--db-password=two words', '-v'], 'app --db-password=*** -v'],
  [['redis-cli', '-h', 'store', '-a', 'hunter2', 'ping'], 'redis-cli -h store -a *** ping'],
  [['mysql', '-uroot', '-phunter2', 'shop'], 'mysql -uroot -p*** shop'],
  [['psql', 'postgres://me:hun@ter2@db/shop'], 'psql postgres://me:***@db/shop'],
  [['sh', '-c', 'PGPASSWORD="a b" psql -h db'], "sh -c 'PGPASSWORD=*** psql -h db'"],
  [['env', 'DB_PASSWORD=two words', 'true'], 'env DB_PASSWORD=*** true'],
  [['curl', '-u', 'me:hunter2', 'web'], 'curl -u *** web'],
])('masks the password in %j', (words, masked) => expect(maskCommand(words)).toBe(masked));

it.each([
  'cat secret.txt',
  'cat /etc/passwd x',
  'ls -a /data',
  'psql -p 5432',
  'mysql -P 3306',
  'app --password-file /run/x',
])('leaves %s as it is', (line) => expect(maskCommand(line.split(' '))).toBe(line));

it.each([
  ['RUN echo "root:x" | chpasswd', 'RUN echo *** | chpasswd'],
  ['RUN htpasswd -bc file me x && ls', 'RUN htpasswd -bc file me *** && ls'],
  ['ENV SECRET_KEY_BASE=a KEY=b', 'ENV SECRET_KEY_BASE=*** KEY=***'],
  ['ENV DB_PASSWORD two words', 'ENV DB_PASSWORD ***'],
  ['ENV A=1 API_KEY=hunter2 B=2', 'ENV A=1 API_KEY=*** B=2'],
  ['CMD ["redis-server", "--requirepass", "hunter2"]', 'CMD redis-server --requirepass ***'],
  ['CMD ["node", "app.js"]', 'CMD ["node", "app.js"]'],
])('shows the instruction %s as %s', (line, masked) => expect(maskInstruction(line)).toBe(masked));

it('shortens a huge command', () => expect(maskCommand(['a'.repeat(1e6)]).length).toBeLessThan(200));

// @module-tag also-long
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { filesMount } from '../../nodes/containers/lab.ts';
import { usePython } from './python-lab.ts';
import { itIfLong } from '../../support/gate-sample.ts';

/** The index only lists. What pip installs comes from a folder. */
const listed = [
  'pydantic-2.5.2-py3-none-any.whl',
  'typing_extensions-4.8.0-py3-none-any.whl',
  ...['pydantic_core-2.14.5', 'bcrypt-4.0.1', 'lxml-4.9.3'].map((name) => `${name}-cp311-cp311-manylinux1_x86_64.whl`),
];
const makeWheels = `import zipfile
for release, *needs in map(str.split, """pydantic-2.14.0 pydantic-core==2.50.0
pydantic-2.15.0
pydantic_core-2.47.0
pydantic_core-2.50.0 typing-extensions>=4.16 idna
typing_extensions-4.16.0
typing_extensions-4.17.0
idna-3.4
idna-3.9
flask_bcrypt-1.0.1 bcrypt""".splitlines()):
    name, version = release.split("-")
    with zipfile.ZipFile(f"/tmp/{release}-py3-none-any.whl", "w") as wheel:
        lines = ["Metadata-Version: 2.1", f"Name: {name}", f"Version: {version}", *(f"Requires-Dist: {one}" for one in needs)]
        wheel.writestr(f"{release}.dist-info/METADATA", "\\n".join(lines))
        wheel.writestr(f"{release}.dist-info/WHEEL", "Wheel-Version: 1.0")
open("/tmp/flask_bcrypt-0.6.2.tar.gz", "w")`;

const server = createServer(({ url = '' }, response) => {
  const files = listed.filter((name) => name.startsWith(`${url.slice(1, -1).replace('-', '_')}-`));
  response.end(files.map((name) => `<a href="${name}">${name}</a>`).join('\n'));
});
await once(server.listen(0, '127.0.0.1'), 'listening');
afterAll(() => void server.close());

const { shell } = usePython({
  PIP_CONFIG_FILE: '/dev/null',
  PIP_INDEX_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
});
let install: (words: string) => Promise<string>;
beforeAll(async () => {
  const sh = await shell({ mounts: [filesMount('/app', { 'make.py': makeWheels })] });
  expect(await sh('python /app/make.py')).toBe('');
  install = (words) => sh(`pip install --dry-run -f /tmp ${words} 2>&1 | grep -Ev '^(Processing|Looking)'`);
}, 120_000);

it('moves a failing pin and those that it needs to the nearest working versions, and keeps the others', async () => {
  expect(await install('idna==3.4 pydantic_core==2.14.5 pydantic==2.5.2 typing_extensions==4.8.0')).toBe(
    `WARNING: pydantic==2.5.2 does not work with this lab's Python. Version 2.14.0 is installed instead.
WARNING: pydantic-core==2.14.5 is too old for pydantic 2.14.0, which this lab needs. Version 2.50.0 is installed instead.
WARNING: typing-extensions==4.8.0 is too old for pydantic-core 2.50.0, which this lab needs. Version 4.16.0 is installed instead.
Would install idna-3.4 pydantic-2.14.0 pydantic_core-2.50.0 typing_extensions-4.16.0
`,
  );
});

itIfLong('names all pins without a working version at once', async () => {
  expect(await install('bcrypt==4.0.1 idna==3.4 lxml==4.9.3')).toMatch(
    /^ERROR: bcrypt==4.0.1 has native code.*\nlxml==4.9.3 has native code.*\nIf your app does not use.*\n$/,
  );
});

itIfLong('names a native dependency, and builds no ancient release to avoid it', async () => {
  expect(await install('-q flask-bcrypt')).toMatch(/^ERROR: bcrypt \(from flask-bcrypt\) has native code.*\n$/);
});

itIfLong('adds what a moved pin needs, but only names it with --no-deps', async () => {
  expect(await install('pydantic==2.5.2')).toContain('Would install idna-3.9 pydantic-2.14.0 pydantic_core-2.50.0');
  expect(await install('--no-deps pydantic==2.5.2')).toMatch(
    /--no-deps leaves out .*: pydantic-core==2.50.0\nWould install pydantic-2.14.0\n$/,
  );
});

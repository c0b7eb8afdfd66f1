// Python with real packages. Those that the lab does not bundle come from the package index of this machine.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { copyPostgresFiles } from '../../scripts/postgres-files.ts';
import { filesMount } from '../nodes/containers/lab.ts';
import { usePython } from '../images/python/python-lab.ts';
import { needsPythonIndex } from '../support/registries.ts';
import { buildParts } from '../support/program.ts';
import { inTurns, sampleOf } from './sample.ts';

const flaskApp = `cat > app.py <<'END'
import time
from flask import Flask
app = Flask(__name__)
app.route("/", endpoint="a")(lambda: "hello\\n")
app.route("/slow", endpoint="b")(lambda: time.sleep(2) or "slow\\n")
END`;

/** Starts a server, waits for an answer, runs more commands, and stops it. Prints the answer and the exit code. */
const serve = (command: string, url: string, more = '') => `${command} > /tmp/log 2>&1 & pid=$!
until curl -sf ${url}; do kill -0 $pid || { cat /tmp/log; exit; }; sleep 0.3; done
${more}
kill $pid; wait $pid; echo exit $?`;

describe('Python without downloads', () => {
  const { shell } = usePython();

  it('runs Flask and gunicorn, which ends a request before it stops', async () => {
    const sh = await shell({ image: 'python:3.14', workingDir: '/app' });
    expect(await sh(`${flaskApp}\npip install -q --upgrade pip flask gunicorn; pip freeze | grep -ci flask`)).toBe(
      '1\n',
    );
    const slow = 'curl -s localhost:8000/slow & sleep 1';
    expect(await sh(serve('gunicorn -w 2 app:app', 'localhost:8000', slow))).toBe('hello\nslow\nexit 0\n');
    const change =
      'sleep 2; echo "(" >> app.py; until grep -q Waiting /tmp/log; do sleep 0.3; done; sleep 1; sed -i "s/hello/again/; \\$d" app.py; until curl -s localhost:5000 | grep again; do sleep 0.3; done';
    expect(await sh(serve('flask run --debug', 'localhost:5000', change))).toBe('hello\nagain\nexit 0\n');
    expect(await sh('gunicorn nothing:app; echo $?')).toMatch(/No module named 'nothing'\n.*failed to boot\.\n3\n$/);
    expect(await sh('pip install requests')).toMatch(
      /^ERROR: The lab can't fetch requests: downloads are switched off/,
    );
  });

  it('comes with apk, and installs into a venv from requirements that PowerShell has saved', async () => {
    const requirements = Buffer.from('\uFEFF# 웹\r\nclick\r\n', 'utf16le');
    const mounts = [{ containerPath: '/app', readOnly: true, files: new Map([['requirements.txt', requirements]]) }];
    const sh = await shell({ image: 'alpine', mounts });
    await sh('apk add python3 py3-pip');
    expect(
      await sh(`python3 -m venv /opt/venv; . /opt/venv/bin/activate; pip install -qr /app/requirements.txt
python -c 'import click; print(click.__file__)'; deactivate; python3 -c 'import click' 2>&1 | tail -1`),
    ).toBe("/opt/venv/lib/python3.14/site-packages/click/__init__.py\nModuleNotFoundError: No module named 'click'\n");
  });

  it("installs the learner's own project, and has a prompt", async () => {
    const sh = await shell({ workingDir: '/app' });
    expect(
      await sh(`echo 'def main(): print("own")' > own.py
printf '[project]\\nname="own"\\nversion="1"\\nscripts={own="own:main"}\\n' > pyproject.toml
pip install -q . && cd / && own; printf 'def f():\\n  return 6 * 7\\n\\nf()\\n' | python -iq`),
    ).toBe('own\n>>> ... ... >>> 42\n>>> \n');
  });
});

describe('Python with downloads', await needsPythonIndex(), () => {
  const turn = inTurns(['Django', 'FastAPI', 'old pins', 'a freeze']);
  const { lab, run, shell, dist } = usePython(process.env);
  const ipOf = (id: string) => lab.containerOf(id).system.network.ip;

  it("runs a book's pins of Django and gunicorn on PostgreSQL, and both drivers", turn('Django'), async () => {
    await buildParts(['postgres/postgres-engine'], join(dist, 'postgres'));
    await copyPostgresFiles(join(dist, 'postgres'));
    const database = await run({ image: 'postgres:16', environment: { POSTGRES_PASSWORD: 'secret' } });
    const drivers = readFileSync(new URL('python-postgres.py', import.meta.url), 'utf8');
    const sh = await shell({
      image: 'python:3.11.6',
      workingDir: '/app',
      environment: { DATABASE: ipOf(database.id) },
      mounts: [filesMount('/tests', { 'drivers.py': drivers })],
    });
    expect(await sh('pip install django==4.2.7 gunicorn==20.1.0 psycopg2==2.9.9 sqlalchemy')).toMatch(
      /Successfully installed/,
    );
    expect(await sh('python /tests/drivers.py')).toMatch(/Ran 8 tests in .*\n\nOK\n$/);
    expect(
      await sh(`django-admin startproject shop . && cat >> shop/settings.py <<END
DATABASES["default"] = dict(ENGINE="django.db.backends.postgresql", NAME="postgres", USER="postgres", PASSWORD="secret", HOST="$DATABASE")
ALLOWED_HOSTS, STATIC_ROOT = ["*"], "/app/static"
END
python manage.py migrate | tail -1; python manage.py collectstatic > /dev/null; ls static/admin/css/base.css
python manage.py shell -c "from django.contrib.auth.models import User; from django.test import Client
User.objects.create_superuser('a', password='b'); c = Client()
print(c.login(username='a', password='b'), c.get('/admin/auth/user/').status_code)"`),
    ).toBe('  Applying sessions.0001_initial... OK\nstatic/admin/css/base.css\nTrue 200\n');
    for (const command of ['gunicorn shop.wsgi', 'python manage.py runserver'])
      expect(await sh(serve(command, 'localhost:8000/admin/login/ | grep -o "Log in |"'))).toBe('Log in |\nexit 0\n');
  });

  it('runs FastAPI, requests and redis', turn('FastAPI'), async () => {
    const redis = await run({ image: 'redis' });
    const sh = await shell({ image: 'python:3.14', workingDir: '/app' });
    await sh(`pip install fastapi 'uvicorn[standard]' requests redis; cat > main.py <<END
import fastapi, redis
app = fastapi.FastAPI()
@app.get("/{step}")
def count(step: int): return redis.Redis("${ipOf(redis.id)}").incrby("n", step)
END`);
    const ask = `python -c 'import requests; print("", requests.get("http://localhost:8000/x").status_code)'`;
    expect(await sh(serve('uvicorn main:app --workers 2', 'localhost:8000/5', ask))).toBe('5 422\nexit 143\n');
  });

  const oldPins = [
    ['flask==1.1.4 markupsafe==2.0.1', 'flask run', 'localhost:5000'],
    ['flask werkzeug==2.2.2', 'env -i /usr/local/bin/flask run', 'localhost:5000'],
    ['flask==2.0.3 werkzeug==2.0.3', 'flask run', 'localhost:5000'],
    ['flask==2.3.1 gunicorn==20.0.4', 'gunicorn app:app', 'localhost:8000'],
    ['django==3.2.25', 'django-admin startproject a . && python manage.py runserver', 'localhost:8000/admin/login/'],
  ] as const;

  it.each(sampleOf('old pins', oldPins, 1))('runs the old pins %s', turn('old pins'), async (pins, command, url) => {
    const sh = await shell({ image: 'python:3.9', workingDir: '/app' });
    expect(await sh(`${flaskApp}\npip install ${pins}`)).toMatch(/Successfully installed/);
    expect(await sh(serve(command, `${url} -o /dev/null -w '%{http_code} '`))).toMatch(/200 exit \d+\n$/);
  });

  const freezes = [
    ['fastapi', 'uvicorn fastapi_app:app', '[{"count":42,"note":"a"},422,200]'],
    ['fastapi-pydantic-1', 'uvicorn fastapi_app:app', '[{"count":42,"note":"a"},422,200]'],
    ['flask', 'gunicorn flask_app:app', '&lt;'],
  ] as const;

  it.each(sampleOf('freezes', freezes, 1))(
    'runs a pip freeze of 2023: %s',
    turn('a freeze'),
    async (name, command, answer) => {
      const read = (file: string) => [file, readFileSync(new URL(`testdata/freeze/${file}`, import.meta.url), 'utf8')];
      const files = Object.fromEntries([`${name}.txt`, 'fastapi_app.py', 'flask_app.py'].map(read));
      const sh = await shell({ image: 'python:3.11', workingDir: '/app', mounts: [filesMount('/app', files)] });
      expect(await sh(`pip install -r ${name}.txt`)).toMatch(/is installed instead.*Successfully installed/s);
      expect(
        await sh(serve(command, 'localhost:8000 -o /tmp/answer || [ $? = 22 ]', 'cat /tmp/answer || cat /tmp/log')),
      ).toContain(`${answer}exit`);
    },
  );

  it('refuses what can not run, and says what can', async () => {
    const sh = await shell();
    expect(await sh('pip install -q poetry')).toMatch(/^ERROR: poetry needs native code.*poetry export/s);
    expect(await sh('pip install -q uv')).toMatch(/^ERROR: uv needs native code.*uv export/s);
    expect(await sh('pip install -q uwsgi')).toMatch(/^ERROR: uwsgi has native code, .* Use gunicorn instead/);
    expect(await sh('pip install -q flask-bcrypt')).toMatch(/^ERROR: bcrypt\S* \(from flask-bcrypt\) has native code/);
    expect(await sh('pip install -q django==2.2')).toMatch(/Use django>=3\.2\n$/);
    for (const typo of ['django==4.2.70', 'black==99'])
      expect(await sh(`pip install -q ${typo}`)).toMatch(/No matching distribution found for \S+\n$/);
  });
});

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { inKorean } from '../../support/window/korean.ts';
import { agree, goOn, openLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** The lesson docker-build with a port of the learner's choice, and while another program has the default. */
export async function avoidTakenPort({ page, step }: UserWindow): Promise<void> {
  const requests: string[] = [];
  const other = createServer(({ url = '' }, response) => {
    requests.push(url);
    response.end('Ahoy v2');
  });
  try {
    const { picture } = partsOf(page);
    const terminal = terminalOf(page);
    const { title, steps } = await readLessonAt('docker-build', 'ko');
    const panel = await openLesson(page, title);
    const shows = (text: string) => panel.locator('main', { hasText: text }).waitFor();
    const run = async (line: string) => {
      await terminal.prompt();
      await terminal.runs({ run: line }, () => terminal.enter(line));
    };
    const replay = async () => {
      await agree(page);
      await panel.locator('.replay').waitFor();
      await panel.locator('.replayed').waitFor();
    };

    await step('a port that is taken during the step is replaced when docker run fails', async () => {
      await panel
        .locator('.bar button')
        .nth(steps.findIndex(({ id }) => id === 'run'))
        .click();
      await replay();
      await shows('-p 4100:8080');
      await once(other.listen(4100, '127.0.0.1'), 'listening');
      await run('docker run --name kubia-container -p 4100:8080 -d kubia');
      await shows(inKorean('Port {0} is not free on your computer, so use {1}.', 4100, 4101));
      await shows('-p 4101:8080');
      await picture('host-ports-taken');
    });
    await step('the checks and the next step follow a port that the learner chooses', async () => {
      await run('docker rm kubia-container');
      await run('docker run --name kubia-container -p 8080:8080 -d kubia');
      await shows('curl http://localhost:8080');
      await panel.locator('.checks .passed').nth(1).waitFor();
      await run('curl localhost:8080');
      await picture('host-ports-own');
      await panel.locator('.option:has([value=id])').click();
      await goOn(panel);
      await shows('curl http://localhost:8080');
    });
    await step('Retry this step works while another program has the default port', async () => {
      await panel.locator('[data-focus=retry]').click();
      await replay();
      await shows('curl http://localhost:4101');
      await run('curl localhost:4101');
      await terminal.shows(/Ahoy [\da-f]{12}/);
      await picture('host-ports-retried');
      assert.deepEqual(requests, []);
    });
  } finally {
    other.close();
  }
}

// @module-tag virtual-time
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { it, vi } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../../../scripts/lesson/course.ts';
import { replayInNewLab } from '../../../../scripts/lesson/replay.ts';
import { buildProgram } from '../../../support/program.ts';
import { takePort } from '../../../support/taken-ports.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

vi.setConfig({ testTimeout: 600_000 });
const program = await buildProgram();

// test/long/host-ports.test.ts tries each lesson that names a port, in each way.
it('shows the last step of docker-compose while another program has its port', async () => {
  const lesson = await readLessonAt('docker-compose', 'en');
  // In a copy, because other tests may play the lesson itself meanwhile.
  const folder = path.join(temporaryFolder(), lesson.id);
  cpSync(path.join(lessonsFolder, lesson.id), folder, { recursive: true });
  const port = await takePort(0, '127.0.0.1', lesson);
  const file = path.join(folder, 'lesson.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/default: \d+/g, `default: ${port}`));

  await replayInNewLab(folder, { program, target: { stepId: 'own', isShown: true } });
});

import type { Frame, Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';

/** Opens the course map, with the focus in its search box. */
export async function openCourseMap(page: Page): Promise<Frame> {
  await runCommand(page, 'Drydock: Open Course Map');
  const map = await webviewWith(page, '[role=searchbox]');
  await map.getByRole('searchbox').click(); // a map behind another tab has its elements too, but gets no keys
  return map;
}

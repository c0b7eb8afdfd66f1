import { mkdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { rm } from '../../platform/real/systems/index.ts';
import type { UploadedFile, UploadRequest } from '../extension/runtime/runtime.ts';
import { agrees } from '../extension/ui/ask.ts';
import { t } from '../extension/ui/l10n.ts';
import { callPage } from './call-page.ts';

/** The tab holds a file several times while it copies it. */
const uploadMegabytesMax = 100;
const totalBytesMax = uploadMegabytesMax * 1024 ** 2;

/** The site's `Runtime.upload`. The copy is not stored, and the next upload deletes it. */
export async function uploadFile(endings: readonly string[]): Promise<string | undefined> {
  const [chosen] = (await uploadFiles({ endings, filesMax: 1, fileBytesMax: totalBytesMax })) ?? [];
  if (chosen === undefined) return undefined;
  if (chosen.content === undefined) throw new Error(t('It is larger than {0} MB.', uploadMegabytesMax));

  const folder = path.join(tmpdir(), 'drydock-upload');
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const copy = path.join(folder, path.basename(chosen.name));
  await writeFile(copy, chosen.content);
  return copy;
}

/** The site's `Runtime.uploadFiles`. */
export async function uploadFiles(request: UploadRequest): Promise<readonly UploadedFile[] | undefined> {
  const { endings, filesMax, fileBytesMax } = request;
  const upload = await callPage('upload', endings, { filesMax, fileBytesMax, totalBytesMax });
  switch (upload.type) {
    case 'chosen':
      return upload.files.map(({ name, base64 }) => ({
        name,
        content: base64 === undefined ? undefined : Buffer.from(base64, 'base64'),
      }));
    case 'cancelled':
      return undefined;
    case 'too-many':
      throw new Error(t('You chose {0} files. Choose at most {1}.', upload.count, filesMax));
    case 'too-large':
      throw new Error(t('Together, these files are larger than {0} MB. Choose fewer.', uploadMegabytesMax));
    case 'needs-click': {
      const question = { message: t('The browser shows your files only after a click.'), yes: t('Choose a file') };
      return (await agrees(question)) ? uploadFiles(request) : undefined;
    }
  }
}

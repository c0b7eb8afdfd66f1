import { type Encoding, type OptionsOrEncoding, parseOptions } from './call-arguments.ts';
import * as calls from './descriptor-calls.ts';
import { promised } from './promised.ts';

type Offset = number | calls.Range | null;

/** The result of `fs.promises.open`. */
export class FileHandle {
  /** It is -1 after `close`. */
  fd: number;

  constructor(descriptor: number) {
    this.fd = descriptor;
  }

  read = promised((buffer: ArrayBufferView, offset?: Offset, length?: number, position?: calls.Position) => ({
    bytesRead: calls.readSync(this.fd, buffer, offset, length, position),
    buffer,
  }));

  write = promised(
    (buffer: string | ArrayBufferView, offset?: Offset, length?: number | Encoding, position?: calls.Position) => ({
      bytesWritten: calls.writeSync(this.fd, buffer, offset, length, position),
      buffer,
    }),
  );

  readFile = promised((options?: OptionsOrEncoding) => calls.readFileSync(this.fd, options));
  writeFile = promised((data: FileData, options?: OptionsOrEncoding) => writeData(this.fd, data, options));
  appendFile = this.writeFile;
  stat = promised((options?: { readonly bigint?: boolean }) => calls.fstatSync(this.fd, options));
  truncate = promised((sizeBytes?: number) => calls.ftruncateSync(this.fd, sizeBytes));
  chmod = promised((mode: string | number) => calls.fchmodSync(this.fd, mode));
  utimes = promised((accessed: Date | number, modified: Date | number) =>
    calls.futimesSync(this.fd, accessed, modified),
  );
  sync = promised(() => calls.syncDescriptor(this.fd, 'fsync'));
  datasync = promised(() => calls.syncDescriptor(this.fd, 'fdatasync'));

  close = promised(() => {
    if (this.fd !== -1) calls.closeSync(this.fd);
    this.fd = -1;
  });
}

type Part = string | ArrayBufferView;

/** What `fs.promises.writeFile` takes. */
export type FileData = Part | Iterable<Part> | AsyncIterable<Part>;

/** Writes data at the position of a descriptor. A text or buffer is written before this function returns. */
export async function writeData(descriptor: number, data: FileData, options?: OptionsOrEncoding): Promise<void> {
  const { encoding } = parseOptions(options);
  if (typeof data !== 'object' || ArrayBuffer.isView(data)) calls.writeFileSync(descriptor, data, encoding);
  else for await (const part of data) calls.writeFileSync(descriptor, part, encoding);
}

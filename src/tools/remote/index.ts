export { Downloader, TooLargeError } from './downloader.ts';
export { createRemoteFiles, createToolDownloader, openRepository } from './remote-files.ts';
export { UnknownRevisionError } from './unknown-revision.ts';

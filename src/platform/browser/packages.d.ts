// These packages bring no types. They copy modules of Node.js, so those describe them.

declare module 'readable-stream' {
  import stream from 'node:stream';
  export = stream;
}

declare module 'events/events.js' {
  import events from 'node:events';
  export = events;
}

declare module 'string_decoder/lib/string_decoder.js' {
  export { StringDecoder } from 'node:string_decoder';
}

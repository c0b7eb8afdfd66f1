import type { ComponentChild, JSX } from 'preact';

/** A block of code. In YAML, keys, comments and levels of indentation are marked. A copy of it has the exact text. */
export const CodeBlock = ({ text, isYaml }: { readonly text: string; readonly isYaml: boolean }): JSX.Element => (
  <pre class={isYaml ? 'yaml' : undefined}>
    <code>{isYaml ? text.split(/(?<=\n)/).map(renderYamlLine) : text}</code>
  </pre>
);

function renderYamlLine(line: string): ComponentChild {
  const [start = '', indent, dash, key] = /^( *)(- )?([\w./-]+(?=:(?:\s|$)))?/.exec(line) ?? [];
  const rest = line.slice(start.length);
  return (
    <>
      {indent && <span class="indent">{indent}</span>}
      {dash}
      {key && <span class="key">{key}</span>}
      {rest.startsWith('#') ? <span class="comment">{rest}</span> : rest}
    </>
  );
}

/** The type and the names of the labels of each family in a text of /metrics: `gauge code,verb`. */
export function shapesOf(text: string): Map<string, string> {
  const families = text.matchAll(/^# TYPE (\S+) (\w+)\n\w+(?:\{(.*)\})? /gm);
  return new Map(
    [...families].map(([, name = '', type, labels = '']) => {
      const names = [...labels.matchAll(/(\w+)="(?:[^"\\]|\\.)*"/g)].map(([, label]) => label);
      return [name, `${type} ${names.sort().join()}`.trim()];
    }),
  );
}

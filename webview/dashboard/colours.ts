/** The colours of apps in the graph, with cyan last: as a thin line it is close to blue. Red and yellow are kept for trouble. */
const palette = ['charts-blue', 'charts-purple', 'charts-green', 'terminal-ansiMagenta', 'terminal-ansiCyan'];
const dashes = [[], [7, 4], [2, 3]];

/** How a line looks. */
export interface Pen {
  readonly colour: string;
  readonly dash: readonly number[];
}

/** The value of one of VS Code's colours. A canvas can't use the variable itself. */
export const themeColour = (name: string): string =>
  getComputedStyle(document.body).getPropertyValue(`--vscode-${name}`).trim() || getComputedStyle(document.body).color;

/** A colour of a dashboard. Grafana's names, such as `dark-red`, become colours of the theme. Empty: that of texts. */
export function colourOf(name: string): string {
  const hue = /(?:^|-)(red|orange|yellow|green|blue|purple)$/.exec(name)?.[1];
  if (hue !== undefined) return themeColour(`charts-${hue === 'orange' ? 'yellow' : hue}`); // VS Code's orange is a tint
  return /^(#|rgb)/.test(name) && CSS.supports('color', name) ? name : '';
}

/** A sign for a colour that warns, so that the colour is never needed. */
export const signOf = (colour: string): string =>
  /red$/.test(colour) ? '✕ ' : /(orange|yellow)$/.test(colour) ? '▲ ' : '';

const slots = new Map<string, number>();
const slotsMax = 5000;

/** Another pen for each line of a panel. A name has the same one in all panels, unless it is taken there. */
export function pensFor(names: readonly string[]): readonly Pen[] {
  if (slots.size > slotsMax) slots.clear();
  const taken = new Set<number>();
  const take = (slot: number | undefined) => {
    if (slot === undefined || taken.has(slot)) return undefined;
    taken.add(slot);
    return slot;
  };
  const colours = palette.map(themeColour);
  let free = 0;
  return names
    .map((name) => take(slots.get(name)))
    .map((kept, index) => {
      while (kept === undefined && taken.has(free)) free++;
      const slot = kept ?? free++;
      const name = names[index] ?? '';
      if (!slots.has(name)) slots.set(name, slot);
      const dash = dashes[Math.floor(slot / colours.length) % dashes.length] ?? [];
      return { colour: colours[slot % colours.length] ?? '', dash };
    });
}

/** A bar chart with one value per server. */
export interface Panel {
  readonly title: string;
  /** `undefined` for a server that wasn't measured. */
  readonly values: readonly (number | undefined)[];
  format(value: number): string;
}

/** Panels that were measured under the same load. */
export interface Row {
  readonly load: string;
  readonly panels: readonly Panel[];
}

const MARGIN = 16;
const NAMES_WIDTH = 180;
const PANEL_WIDTH = 210;
const PANEL_HEIGHT = 108;
const LINE_HEIGHT = 22;
const MAX_BAR_WIDTH = 130;

const CAPTION =
  "Lower is better. CPU time is per admission request. Each panel has its own linear scale, starting at zero.";

// The background is opaque, so the text stays legible even if the page's theme differs from the browser's.
const STYLE = `
  text { font-family: system-ui, sans-serif; font-size: 13px; fill: #1f2328 }
  .background { fill: #ffffff }
  @media (prefers-color-scheme: dark) { text { fill: #f0f6fc } .background { fill: #0d1117 } }
`;

/** Draws rows of panels as SVG, highlighting the first server. */
export function drawChart(names: readonly string[], rows: readonly Row[]): string {
  const width = 2 * MARGIN + NAMES_WIDTH + PANEL_WIDTH * Math.max(...rows.map(({ panels }) => panels.length));
  const height = 3 * MARGIN + PANEL_HEIGHT * rows.length;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" ` +
      `viewBox="0 0 ${width} ${height}" role="img">`,
    `<title>CPU time and peak memory of ${names.join(", ")}</title>`,
    `<style>${STYLE}</style>`,
    `<rect class="background" width="${width}" height="${height}" rx="6"/>`,
    ...rows.map((row, index) => translate(MARGIN, 2 * MARGIN + index * PANEL_HEIGHT, drawRow(names, row))),
    `<text x="${MARGIN}" y="${height - MARGIN}" opacity="0.75">${CAPTION}</text>`,
    "</svg>\n",
  ].join("\n");
}

function drawRow(names: readonly string[], { load, panels }: Row): string[] {
  return [
    `<text font-weight="600">${load}</text>`,
    ...names.map((name, index) => `<text y="${(index + 1) * LINE_HEIGHT}">${name}</text>`),
    ...panels.map((panel, index) => translate(NAMES_WIDTH + index * PANEL_WIDTH, 0, drawPanel(panel))),
  ];
}

function drawPanel({ title, values, format }: Panel): string[] {
  const largest = Math.max(...values.map((value) => value ?? 0));
  const bars = values.map((value, index) => {
    const y = (index + 1) * LINE_HEIGHT;
    if (value === undefined) return `<text y="${y}" opacity="0.75">not measured</text>`;
    const width = ((value / largest) * MAX_BAR_WIDTH).toFixed(1);
    return translate(0, y, [
      `<rect y="-12" width="${width}" height="15" fill="${index === 0 ? "#2f81f7" : "#848d97"}"/>`,
      `<text x="${width}" dx="6">${format(value)}</text>`,
    ]);
  });
  return [`<text font-weight="600">${title}</text>`, ...bars];
}

function translate(x: number, y: number, elements: readonly string[]): string {
  return [`<g transform="translate(${x} ${y})">`, ...elements, "</g>"].join("\n");
}

// CSV for spreadsheets, in the same form as the node's exports with excel=true.

/** Text that no spreadsheet reads as a number, a date, a truth value or a formula. */
const WORDS = /^(?!(true|false)$)\p{L}\P{N}*\p{L}$/iu;
/** Excel allows 255 UTF-16 units for a string in a formula, and a character can take two. */
const LITERAL = /.{1,127}/gsu;

/** Excel expects semicolons where the decimal mark is a comma. */
export const prefersSemicolons = () => (0.5).toLocaleString().includes(',');

/** @param {(string | undefined)[]} parts */
export const csvName = (parts) => `${parts.filter(Boolean).join('-').replaceAll(' ', '-')}.csv`;

/**
 * @param {(string | number | null | undefined)[][]} rows
 * @param {string} [separator]
 */
export function spreadsheetCsv(rows, separator = prefersSemicolons() ? ';' : ',') {
  const lines = rows.map((row) =>
    row.map((cell) => (typeof cell === 'string' ? textCell(cell) : (cell ?? ''))).join(separator),
  );
  return `\uFEFF${lines.join('\r\n')}\r\n`;
}

/**
 * Spreadsheets convert even quoted cells, so text is written as a string constant, such as ="000001".
 * @param {string} text
 */
function textCell(text) {
  const cell = text === '' || WORDS.test(text) ? text : `=${text.match(LITERAL)?.map(quoted).join('&')}`;
  return /[",;\t\r\n]/.test(cell) ? quoted(cell) : cell;
}

/** @param {string} text */
const quoted = (text) => `"${text.replaceAll('"', '""')}"`;

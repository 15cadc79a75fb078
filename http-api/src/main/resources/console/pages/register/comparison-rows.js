// A comparison as the rows of a file.

/** @import { Discrepancy, ReconciliationReport } from '#api' */

const HEADINGS = [
  'Finding',
  'Number',
  'Ref',
  'Transaction',
  'Date',
  'Status',
  'Row in the file',
  'Field',
  'In the register',
  'In your books',
];

/**
 * Returns a row for each difference. A list that was cut off is named at the top.
 * @param {ReconciliationReport} report
 */
export function comparisonRows(report) {
  const lists = [
    { finding: 'Only in the register', documents: report.only_here, total: report.only_here_count },
    { finding: 'Only in your books', documents: report.only_in_file, total: report.only_in_file_count },
    { finding: 'Different', documents: report.differing, total: report.differing_count },
  ];
  const notes = lists
    .filter(({ documents, total }) => documents.length < total)
    .map(({ finding, documents, total }) => [
      `Incomplete: “${finding}” has only the first ${documents.length} of ${total} documents`,
    ]);
  return [
    HEADINGS,
    ...notes,
    ...lists.flatMap(({ finding, documents }) => documents.flatMap((each) => rowsOf(finding, each))),
  ];
}

/**
 * @param {string} finding
 * @param {Discrepancy} document
 */
function rowsOf(finding, { id, ref, transaction, date, state, row, differences }) {
  const cells = [finding, id, ref, transaction, date, state, row];
  if (differences.length === 0) return [[...cells, '', '', '']];
  return differences.map((each) => [...cells, each.field, each.here, each.in_file]);
}

// Asks whether a file's orders are refs or transaction IDs. As the wrong kind, an old order gets a second number.

/** @import { FileImportReport } from '#api' */
/** @import { Upload } from './upload.js' */
import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';

const WAYS = [
  { role: 'ref', name: 'With a ref', summary: 'It sends the order as the ref of one request.' },
  {
    role: 'transaction',
    name: 'In a transaction',
    summary:
      "It opens a transaction with the order's ID. Don't choose this for a trial import: the order would keep its trial number.",
  },
];

/** @param {Upload<FileImportReport>} upload */
export function orderQuestion(upload) {
  let answer = '';

  /** Returns the column with the orders. A file with a column of each kind, or none, leaves nothing to ask. */
  function orders() {
    const { ref, transaction } = upload.report?.file.columns ?? {};
    if (ref ? transaction && transaction !== ref : !transaction) return undefined;
    const [role, heading] = transaction ? ['transaction', transaction] : ['ref', ref];
    return { role, heading, confirmed: role === answer || (!answer && role === heading) };
  }

  function draw() {
    const column = orders();
    if (!column || !upload.report?.dry_run) return nothing;
    const checked = upload.busy ? answer : column.confirmed && column.role;
    /** @param {string} chosen */
    const choose = (chosen) => {
      answer = chosen;
      // The ref stays, so that either kind of request finds the order.
      const ref = chosen === 'ref' ? column.heading : (upload.report?.file.columns.ref ?? '');
      upload.set(
        { name: 'column', value: `ref=${ref}` },
        { name: 'column', value: `transaction=${chosen === 'ref' ? '' : column.heading}` },
      );
    };
    return html`
      <section class="card">
        <fieldset class="presets">
          <legend>How does your application request numbers?</legend>
          ${WAYS.map(
            ({ role, name, summary }) => html`
              <label>
                <input type="radio" name="orders" .checked=${live(role === checked)} @change=${() => choose(role)}>
                <span><strong>${name}</strong><small>${summary}</small></span>
              </label>`,
          )}
        </fieldset>
        <p class="muted">
          An old order keeps its number only if “<bdi>${column.heading}</bdi>” has exactly what the application sends.
          If you aren't sure, ask its developer.
        </p>
      </section>`;
  }
  return { draw, isOpen: () => orders()?.confirmed === false };
}

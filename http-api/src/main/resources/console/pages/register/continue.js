// Continues the numbers of a previous system, after a preview of the next one.

/** @import { ContinuedLine } from '#api' */
/** @import { View } from '../../core/view.js' */
/** @import { FormValues } from '../../ui/form.js' */
import { html, nothing } from 'lit-html';
import { ApiError, call, path } from '../../core/api.js';
import { href, navigate } from '../../core/router.js';
import { markRead } from '../../core/warnings.js';
import { ask, toast } from '../../ui/dialog.js';
import { field, onSubmit } from '../../ui/form.js';
import { code, count } from '../../ui/format.js';
import { card, facts, failure, notice } from '../../ui/parts.js';
import { registerTab } from './frame.js';
import { remindToContinue } from './reminder.js';

/**
 * @param {View} view
 * @param {string} name
 */
export function continuePage(view, name) {
  /** Replaced on each edit, so that a late response never stands beside other input.
   * @type {{ values?: FormValues, line?: ContinuedLine, error?: ApiError }} */
  let attempt = {};
  /** @param {object} body */
  const request = (body) => ({ method: 'POST', path: path`/v1/namespaces/${name}/continue`, body });

  function forget() {
    attempt = {};
    view.redraw();
  }

  /** @param {FormValues} values */
  async function preview(values) {
    attempt = { values };
    const current = attempt;
    const dryRun = request({ ...values, dry_run: true });
    view.requests = [dryRun];
    try {
      current.line = await call(dryRun, view.signal);
    } catch (thrown) {
      current.error = ApiError.of(thrown);
      // The API's title for this is "Invalid rule", but the user has entered no rule.
      if (current.error.fields.some((each) => each.field === 'after')) current.error.title = 'Check the last number';
    }
    view.redraw();
  }

  /** @param {ContinuedLine} line */
  async function confirm(line) {
    /** @type {ContinuedLine | undefined} */
    const moved = await ask({
      title: `Continue after ${line.after}?`,
      text: `${nextNumber(line)} The counter can never go back, and the format becomes permanent.`,
      confirm: 'Continue numbering',
      destructive: true,
      request: () => request({ ...attempt.values }),
    });
    if (!moved) return;
    markRead(line.warnings);
    remindToContinue(name, false);
    navigate(href(path`/documents/${name}`, { period: moved.period, series: moved.series }));
    toast(nextNumber(moved));
  }

  /**
   * @param {ContinuedLine} line
   * @param {bigint} step
   */
  const previewed = (line, step) => html`
    <p class="answer">${nextNumber(line)}</p>
    ${line.warnings?.map((warning) => notice('warning', 'Check this', warning))}
    ${facts({
      'Last number': code(line.after),
      'Numbers passed over': count(String((BigInt(line.to) - BigInt(line.from)) / step)),
      Period: line.period,
      Series: line.series,
    })}
    <div class="actions"><button type="button" class="primary" @click=${() => confirm(line)}>Continue from here</button></div>`;

  return registerTab(
    view,
    name,
    '/continue',
    ({ template, step, period, series_counter: counter }) =>
      () =>
        html`
    <div class="columns">
      <form class="card" aria-label="Continue numbering" @input=${forget} @submit=${onSubmit(preview)}>
        <p>
          Stop your previous system from numbering, then enter its last number.
          ${counter === 'separate' ? 'Do this once for each series.' : nothing}
          ${period ? 'Repeat it for each open period that it has used, such as the old year in January.' : nothing}
        </p>
        ${field({ name: 'after', label: 'Last number of the previous system', required: true, hint: template ? `As printed, in the format ${template}` : undefined })}
        ${field({ name: 'reason', label: 'Note for auditors', placeholder: 'optional' })}
        ${failure(attempt.error)}
        <div class="actions"><button type="submit">Preview</button></div>
      </form>
      ${card('Preview', html`<div class="stack" aria-live="polite">${attempt.line ? previewed(attempt.line, BigInt(step ?? 1)) : html`<p class="muted">Nothing changes until you have seen the next number and confirmed it.</p>`}</div>`)}
    </div>`,
  );
}

/** @param {ContinuedLine} line */
function nextNumber({ next_id: next }) {
  return next ? `The next number will be ${next}.` : 'No number will be left.';
}

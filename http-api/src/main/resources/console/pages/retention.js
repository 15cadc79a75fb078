// A change of the retention: its confirmation, and the way back while it waits.

/** @import { Namespace } from '#api' */
/** @import { ApiRequest } from '../core/api.js' */
import { html, nothing } from 'lit-html';
import { call, path } from '../core/api.js';
import { here, navigate } from '../core/router.js';
import { can } from '../core/session.js';
import { ask, toast } from '../ui/dialog.js';
import { counted, time } from '../ui/format.js';
import { notice } from '../ui/parts.js';

/** @type {Record<string, string | undefined>} */
const UNITS = { s: 'second', m: 'minute', h: 'hour', d: 'day', y: 'year' };

/**
 * Spells out the unit, because 120m looks like months.
 * @param {string | null | undefined} retention
 */
function inWords(retention) {
  const [, amount = '', letter = ''] = retention?.match(/^(\d+)([a-z])$/) ?? [];
  const unit = UNITS[letter];
  return unit ? counted(amount, unit) : retention;
}

/** @param {string | null | undefined} retention */
const kept = (retention) => `for ${inWords(retention) ?? 'ever'}`;

/** @param {Namespace} namespace */
function effect({ retention, former_retention: former }) {
  const loss = `documents older than ${inWords(retention)} are deleted for good, even from closed books, and their orders can get new numbers.`;
  return former
    ? html`From ${time(former.until)} on, ${loss} Until then, the former retention (${kept(former.retention)}) applies, and the change can be taken back.`
    : `From now on, ${loss}`;
}

/**
 * Shows the result of a dry run, and saves the rule if the user confirms it.
 * @param {ApiRequest} request
 * @param {AbortSignal} signal
 * @returns {Promise<Namespace | undefined>}
 */
export async function saveWithRetention(request, signal) {
  /** @type {Namespace} */
  const verdict = await call({ ...request, query: { dry_run: 'true' } }, signal);
  return ask({
    title: `Keep documents ${kept(verdict.retention)}?`,
    text: effect(verdict),
    warnings: verdict.warnings ?? [],
    confirm: 'Change retention',
    destructive: true,
    request: () => request,
  });
}

/** @param {Namespace} namespace */
export function retentionNotice(namespace) {
  const { name, generation, former_retention: former } = namespace;
  if (!former) return nothing;
  const retention = former.retention ?? null;

  async function takeBack() {
    const saved = await ask({
      title: `Keep documents ${kept(retention)}, as before?`,
      confirm: 'Keep documents',
      request: () => ({
        method: 'PATCH',
        path: path`/v1/namespaces/${name}`,
        headers: { 'If-Match': `"${generation}"` },
        body: { retention },
      }),
    });
    if (!saved) return;
    navigate(here({}), { replace: true });
    toast(`Documents are kept ${kept(retention)}.`);
  }
  const button = html`<button type="button" class="link" @click=${takeBack}>Take the change back</button>`;
  return notice(
    'warning',
    'The retention was shortened',
    html`${effect(namespace)} ${can('manage', name) ? button : nothing}`,
  );
}

// The overview's list of what is wrong, grouped by severity.

/** @import { Finding } from '#api' */
import { html, nothing } from 'lit-html';
import { path } from '../core/api.js';
import { href } from '../core/router.js';
import { can } from '../core/session.js';
import { code, relativeTime } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { card } from '../ui/parts.js';

/** @typedef {{ title: unknown, advice: unknown, link?: unknown }} Problem */

/**
 * @param {Finding[]} findings
 * @param {Problem[]} moreWarnings what the console has found by itself
 */
export function findingGroups(findings, moreWarnings) {
  /** @param {string} severity */
  const having = (severity) => findings.filter((each) => each.severity === severity).map(problemOf);
  return html`${group('Critical', 'bad', having('critical'))}${group('Warnings', 'warning', [...having('warning'), ...moreWarnings])}`;
}

/**
 * @param {string} name
 * @param {'bad' | 'warning'} tone
 * @param {Problem[]} problems
 */
function group(name, tone, problems) {
  if (problems.length === 0) return nothing;
  return card(
    html`${name} <span class="badge ${tone}">${problems.length}</span>`,
    html`
      <ul class="findings ${tone}">
        ${problems.map(
          ({ title, advice, link }) =>
            html`<li>${icon(tone === 'bad' ? 'critical' : 'warning')}<div><strong>${title}</strong><p>${advice}</p></div>${link}</li>`,
        )}
      </ul>`,
  );
}

/**
 * @param {Finding} finding
 * @returns {Problem}
 */
function problemOf(finding) {
  const { node, message, advice, command, ends_at: end } = finding;
  const [before, after] = command && advice?.includes(command) ? advice.split(command) : [advice];
  return {
    title: html`${node && !message.includes(node) ? `${node}: ` : ''}${message}${end ? html` (${relativeTime(end)})` : nothing}`,
    advice: html`${before}${after === undefined ? nothing : code(command)}${after}`,
    link: subjectLink(finding),
  };
}

/** @param {Finding} finding */
function subjectLink({ namespace, transaction, tenant, compensation_state: state }) {
  if (tenant ? !can('root') : !can('read', namespace ?? undefined)) return nothing;
  if (transaction) return html`<a href=${href(path`/transactions/${transaction}`, { tenant })}>Open ${transaction}</a>`;
  if (state) return html`<a href=${href('/compensations', { state, tenant })}>Show them</a>`;
  return namespace ? html`<a href=${href(path`/namespaces/${namespace}`, { tenant })}>Open ${namespace}</a>` : nothing;
}

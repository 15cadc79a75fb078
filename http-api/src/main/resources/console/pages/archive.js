// The overview's card for the continuous archive.

/** @import { ArchiveProgress, ArchiveReport } from '#api' */
/** @import { Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { bytes, code, counted, millis, relativeTime } from '../ui/format.js';
import { badge, card, facts } from '../ui/parts.js';

const REFRESH_MILLIS = 3000;

/** @param {View} view */
export function archiveCard(view) {
  /** @type {Resource<ArchiveReport>} */
  const archive = view.load({ path: '/v1/cluster/archive' }, { every: REFRESH_MILLIS });
  return () => {
    const { value: report, error } = archive;
    if (!report || report.mode === 'off') return nothing;
    const values = {
      Mode: report.pending_mode ? `${report.mode}, changing to ${report.pending_mode}` : report.mode,
      ...(report.writer && progress(report.writer)),
      'Left sync mode by force': report.forced ? 'Yes' : null,
    };
    return card('Archive', facts(values), error ? badge('out of date', 'warning') : state(report));
  };
}

/** @param {ArchiveReport} report */
function state({ writer, restorable }) {
  if (!writer) return badge('unknown', 'neutral');
  if (writer.error) return badge('failing', 'bad');
  return restorable ? badge('restorable', 'good') : badge('not restorable yet', 'warning');
}

/** @param {ArchiveProgress} writer */
function progress(writer) {
  const { last_base: base, base_upload: upload } = writer;
  return {
    Lag: `${millis(writer.lag_millis)}, ${counted(writer.lag_entries, 'entry', 'entries')}`,
    'Last base': base && html`${relativeTime(base.time)}, ${bytes(base.size_bytes)}`,
    'Next base':
      upload && (upload.size_bytes ? `${bytes(upload.sent_bytes)} of ${bytes(upload.size_bytes)}` : 'Starting'),
    Location: writer.location && code(writer.location),
    Writer: writer.node,
    Error: writer.error,
  };
}

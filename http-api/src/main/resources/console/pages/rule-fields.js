// The form fields of a namespace's rule, and their conversion to and from the API's.

/** @import { Namespace } from '#api' */
/** @import { Field, FormValues } from '../ui/form.js' */

/**
 * @typedef {Field & { applies?: (values: FormValues) => unknown, frozen?: boolean, advanced?: boolean }} RuleField
 *   A frozen field can't change once the namespace may have issued IDs.
 */

const KINDS = [
  'sequence',
  'uuid7',
  'uuid4',
  'ulid',
  'typeid',
  'snowflake',
  'snowflake53',
  'timestamp',
  'ksuid',
  'nanoid',
  'objectid',
];

/** @param {FormValues} values */
const sequence = (values) => values.kind === 'sequence';
/** @param {{ kind?: string, series_counter?: string | null }} rule a stored one, or a form's values */
export const isUnprinted = ({ kind, series_counter: counter }) => kind === 'sequence' && counter === 'unprinted';
/** Whether it is a sequence with a choice of mode and format. @param {FormValues} values */
const formatted = (values) => sequence(values) && !isUnprinted(values);
/** @param {FormValues} values */
const resets = (values) => formatted(values) && values.reset !== 'none';
/** @param {FormValues} values */
const hasSeries = (values) => formatted(values) && values.template?.includes('{series}');

/** @type {RuleField[]} */
const FIELDS = [
  { name: 'kind', label: 'Kind', options: KINDS, frozen: true },
  {
    name: 'mode',
    label: 'Mode',
    options: [
      ['range', 'Range: fastest, with gaps'],
      ['monotonic', 'Monotonic: always increasing'],
      ['gapless', 'Gapless: every gap has a reason'],
    ],
    applies: formatted,
    frozen: true,
  },
  {
    name: 'template',
    label: 'Template',
    hint: 'Text with {seq:6}, {date:yyyy}, {series} or {check:luhn}. Leave it empty for plain numbers.',
    applies: formatted,
  },
  {
    name: 'reset',
    label: 'Restart counting',
    options: [['none', 'never'], 'yearly', 'quarterly', 'monthly', 'weekly', 'daily', 'hourly'],
    applies: formatted,
    frozen: true,
  },
  {
    name: 'zone',
    label: 'Time zone',
    placeholder: 'UTC',
    suggestions: Intl.supportedValuesOf('timeZone'),
    hint: 'Decides on which day a document is dated. Permanent once it is in use.',
    applies: formatted,
    frozen: true,
  },
  {
    name: 'series_counter',
    label: 'Counter of each series',
    options: ['separate', 'shared'],
    applies: hasSeries,
    frozen: true,
  },
  // A preset chooses this.
  {
    name: 'series_counter',
    label: 'Counter of each series',
    options: ['unprinted'],
    applies: isUnprinted,
    frozen: true,
  },
  {
    name: 'allowed_series',
    label: 'Allowed series',
    placeholder: 'any',
    hint: 'Such as: LIS, OSL. Without a list, a mistyped series is accepted as a new one.',
    applies: hasSeries,
  },
  {
    name: 'rendering',
    label: 'Rendering',
    options: ['canonical', 'no_dashes', 'upper_case', 'base58', 'urn'],
    applies: (values) => values.kind?.startsWith('uuid'),
    frozen: true,
  },
  {
    name: 'prefix',
    label: 'Prefix',
    placeholder: 'such as user',
    applies: (values) => values.kind === 'typeid',
    frozen: true,
  },
  {
    name: 'preset',
    label: 'Layout',
    options: [['', 'default'], 'twitter', 'sonyflake', 'instagram', 'baidu'],
    applies: (values) => values.kind === 'snowflake',
    frozen: true,
  },
  {
    name: 'epoch',
    label: 'Epoch',
    placeholder: 'such as 2024-01-01T00:00:00Z',
    hint: 'Required for baidu. The others have a default.',
    applies: (values) => values.kind === 'snowflake',
    frozen: true,
  },
  { name: 'description', label: 'Description' },
  { name: 'start', label: 'First value', placeholder: '1', applies: sequence, frozen: true, advanced: true },
  { name: 'step', label: 'Step', placeholder: '1', applies: sequence, frozen: true, advanced: true },
  { name: 'max', label: 'Last value', placeholder: 'no limit', applies: sequence, advanced: true },
  {
    name: 'max_length',
    label: 'Longest ID',
    placeholder: 'no limit',
    hint: 'In characters. A longer ID is refused.',
    applies: formatted,
    advanced: true,
  },
  { name: 'year_starts', label: 'Year starts on', placeholder: '01-01', applies: resets, frozen: true, advanced: true },
  { name: 'late', label: 'Keep periods open for', placeholder: 'such as 31d', applies: resets, advanced: true },
  {
    name: 'early',
    label: 'Open periods early by',
    placeholder: 'none',
    hint: 'Such as 10d, to date an invoice 1 January in late December.',
    applies: resets,
    frozen: true,
    advanced: true,
  },
  {
    name: 'retention',
    label: 'Keep documents for',
    placeholder: 'for ever, or such as 10y',
    applies: (values) => !isUnprinted(values),
    advanced: true,
  },
  { name: 'labels', label: 'Labels', type: 'lines', hint: 'One name=value per line.', advanced: true },
];

const NUMBERS = ['start', 'step', 'max', 'max_length'];

/** Settings that the form doesn't offer. They keep their values, and the preview needs them. */
const OTHER_SETTINGS = /** @type {const} */ ([
  'range_size_min',
  'range_size_max',
  'chronological',
  'layout',
  'workers',
]);

/** @type {{ name: string, summary: string, example: string, values: FormValues }[]} */
export const PRESETS = [
  {
    name: 'Invoice',
    summary: 'No number is lost. Starts at 1 each year.',
    example: 'invoices',
    values: {
      kind: 'sequence',
      mode: 'gapless',
      template: '{date:yyyy}-{seq:6}',
      reset: 'yearly',
      zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
      late: '31d',
      early: '10d',
    },
  },
  {
    name: 'Order number',
    summary: 'Short and always rising. May skip numbers.',
    example: 'orders',
    values: { kind: 'sequence', mode: 'monotonic', template: 'ORD-{seq:6+}', reset: 'none' },
  },
  {
    name: 'Database key',
    summary: 'A UUID that sorts by time. The fastest.',
    example: 'customers',
    values: { kind: 'uuid7', mode: 'range', reset: 'none' },
  },
  {
    name: 'Counter for each entity',
    summary: 'Every conversation or account counts from 1.',
    example: 'chat',
    values: { kind: 'sequence', series_counter: 'unprinted', mode: 'monotonic', reset: 'none' },
  },
  {
    name: 'Something else',
    summary: 'Start from a plain counter.',
    example: 'tickets',
    values: { kind: 'sequence', mode: 'range', reset: 'none' },
  },
];

/**
 * Returns whether a field of a stored rule can no longer change.
 * @param {RuleField} field
 * @param {Namespace} stored
 */
export function isFixed({ name, frozen }, stored) {
  if (name === 'kind') return true;
  // A time zone can be added later if no ID depends on it.
  if (name === 'zone' && !stored.zone && stored.reset === 'none' && !stored.template?.includes('{date')) return false;
  return Boolean(frozen && stored.frozen);
}

/**
 * Returns a field's value as the form shows it, or else its default.
 * @param {RuleField} field
 * @param {FormValues} values
 */
export function shownValue({ name, options, placeholder }, values) {
  const option = options?.find((each) => [each].flat()[0] === values[name]) ?? options?.[0];
  if (option) return [option].flat().at(-1);
  return values[name] || (placeholder?.startsWith('such as') ? undefined : placeholder);
}

/** @param {NonNullable<Namespace['layout']>} layout */
export function layoutInWords({ preset, time_bits: time, worker_bits: worker, sequence_bits: counter }) {
  return `${preset ? `${preset}: ` : ''}${time} time, ${worker} worker and ${counter} sequence bits`;
}

/** @param {FormValues} values */
export function applicableFields(values) {
  return FIELDS.filter(({ applies }) => !applies || applies(values));
}

/**
 * @param {Namespace} namespace
 * @returns {FormValues}
 */
export function valuesOfRule(namespace) {
  const texts = Object.entries(namespace).filter(([, value]) => typeof value === 'string');
  const labels = Object.entries(namespace.labels).map((label) => label.join('='));
  return {
    ...Object.fromEntries(texts),
    allowed_series: namespace.allowed_series?.join(', '),
    max_length: namespace.max_length?.toString(),
    preset: namespace.layout?.preset ?? '',
    epoch: namespace.layout?.epoch ?? '',
    labels: labels.join('\n'),
  };
}

/**
 * @param {FormValues} values
 * @param {Namespace} [stored] the rule that is being edited
 * @returns {Record<string, unknown>}
 */
export function ruleOf(values, stored) {
  const given = applicableFields(values).map(({ name }) => {
    const text = values[name] ?? '';
    return [name, (NUMBERS.includes(name) ? ungrouped(text) : text) || null];
  });
  const { preset, epoch, labels, ...rule } = Object.fromEntries(given);
  const others = Object.fromEntries(OTHER_SETTINGS.map((name) => [name, stored?.[name]]));
  const fields = {
    ...others,
    ...rule,
    allowed_series: rule.allowed_series?.split(/[\s,;]+/).filter(Boolean) ?? null,
    // Other text is sent as it is, for the node to refuse.
    max_length: /^\d+$/.test(rule.max_length) ? Number(rule.max_length) : rule.max_length,
    prefix: values.kind === 'typeid' ? (rule.prefix ?? '') : null,
    layout: stored?.layout ?? (preset || epoch ? { preset, epoch } : null),
    labels: parseLabels(labels ?? ''),
  };
  // In a new rule, null would clear the start and the limits of a deleted namespace of that name.
  return stored ? fields : Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null));
}

/**
 * Returns a JSON merge patch with only what the user has changed.
 * @param {FormValues} values
 * @param {Namespace} stored
 */
export function patchOf(values, stored) {
  const before = ruleOf(valuesOfRule(stored), stored);
  const after = ruleOf(values, stored);
  const changed = Object.keys({ ...before, ...after }).filter(
    (name) => JSON.stringify(before[name] ?? null) !== JSON.stringify(after[name] ?? null),
  );
  const patch = Object.fromEntries(changed.map((name) => [name, after[name] ?? null]));
  if (patch.labels) {
    patch.labels = { ...Object.fromEntries(Object.keys(stored.labels).map((name) => [name, null])), ...patch.labels };
  }
  return patch;
}

/**
 * Removes the separators from a number such as 48,211, which is how pages show it. Other text stays as it is.
 * @param {string} text
 */
export function ungrouped(text) {
  return /^\d{1,3}([, ]\d{3})+$/.test(text) ? text.replace(/\D/g, '') : text;
}

/** @param {string} text */
function parseLabels(text) {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return Object.fromEntries(
    lines.map((line) => {
      const [name = '', ...value] = line.split('=');
      return [name.trim(), value.join('=').trim()];
    }),
  );
}

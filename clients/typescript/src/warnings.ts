const shown = new Set<string>();

export function warn(message: string): void {
  process.emitWarning(message, "TidemarkWarning");
}

/** For a likely mistake in the calling code. The message must be a constant, as it is kept. */
export function warnOnce(message: string): void {
  if (!shown.has(message)) warn(message);
  shown.add(message);
}

/** The bits below the Unix time in milliseconds. */
export const COUNTER_BITS = 18n;

/** Returns the time that an ID of the kind `timestamp` carries. */
export function timeOf(id: string): Date {
  if (!/^\d{1,19}$/.test(id) || BigInt(id) >= 2n ** 63n) {
    throw new RangeError(`${JSON.stringify(id)} is not an ID of the kind timestamp`);
  }
  return new Date(Number(BigInt(id) >> COUNTER_BITS));
}

package io.tidemark.core.compensation;

import io.tidemark.core.value.TenantId;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Key of a compensation.
 *
 * @param saga identifies the compensations of one transaction; {@value #SAGA_LENGTH} hex digits
 * @param step the order of registration, starting at 1
 */
public record CompensationKey(TenantId tenant, String saga, int step)
    implements Comparable<CompensationKey> {

  /** The length of a saga id. */
  public static final int SAGA_LENGTH = 24;

  static final CompensationKey LOWEST =
      new CompensationKey(new TenantId("0"), "0".repeat(SAGA_LENGTH), 0);

  private static final Pattern ID = Pattern.compile("cp_([0-9a-f]{24})_([1-9][0-9]?)");

  private static final Comparator<CompensationKey> ORDER =
      Comparator.comparing(CompensationKey::tenant)
          .thenComparing(CompensationKey::saga)
          .thenComparingInt(CompensationKey::step);

  /** Returns a lower bound for the tenant's keys. */
  public static CompensationKey first(TenantId tenant) {
    return new CompensationKey(tenant, LOWEST.saga, 0);
  }

  /** Parses an {@linkplain #id id}. Returns empty if it is malformed. */
  public static Optional<CompensationKey> parse(TenantId tenant, String text) {
    Matcher id = ID.matcher(text);
    return id.matches()
        ? Optional.of(new CompensationKey(tenant, id.group(1), Integer.parseInt(id.group(2))))
        : Optional.empty();
  }

  /**
   * Returns the id that the receiver sees, which is the same whichever cluster makes the call.
   * Callers control no part of it, which signatures rely on. It is built by concatenation, because
   * a format string would use the locale's digits.
   */
  public String id() {
    return "cp_" + saga + "_" + step;
  }

  CompensationKey at(int otherStep) {
    return new CompensationKey(tenant, saga, otherStep);
  }

  boolean isOfSameSaga(CompensationKey other) {
    return tenant.equals(other.tenant) && saga.equals(other.saga);
  }

  @Override
  public String toString() {
    return tenant + "/" + id();
  }

  @Override
  public int compareTo(CompensationKey other) {
    return ORDER.compare(this, other);
  }
}

package io.tidemark.core.compensation;

import io.tidemark.core.value.TenantId;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Key of a compensation.
 *
 * @param saga what the compensations of one transaction have in common, {@value #SAGA_LENGTH}
 *     hexadecimal digits
 * @param step 1 for the one that was registered first
 */
public record CompensationKey(TenantId tenant, String saga, int step)
    implements Comparable<CompensationKey> {

  /** How many digits name a saga. */
  public static final int SAGA_LENGTH = 24;

  static final CompensationKey LOWEST =
      new CompensationKey(new TenantId("0"), "0".repeat(SAGA_LENGTH), 0);

  private static final Pattern ID = Pattern.compile("cp_([0-9a-f]{24})_([1-9][0-9]?)");

  private static final Comparator<CompensationKey> ORDER =
      Comparator.comparing(CompensationKey::tenant)
          .thenComparing(CompensationKey::saga)
          .thenComparingInt(CompensationKey::step);

  /** Not above any key of the tenant. */
  public static CompensationKey first(TenantId tenant) {
    return new CompensationKey(tenant, LOWEST.saga, 0);
  }

  /** The key that an {@linkplain #id id} stands for; empty if the text is none. */
  public static Optional<CompensationKey> parse(TenantId tenant, String text) {
    Matcher id = ID.matcher(text);
    return id.matches()
        ? Optional.of(new CompensationKey(tenant, id.group(1), Integer.parseInt(id.group(2))))
        : Optional.empty();
  }

  /**
   * What the receiver knows it by, whatever cluster calls. Nothing of it is chosen by callers,
   * because signatures rely on that. It is the same on every machine: a format would take its
   * digits from the locale.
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

package io.tidemark.core.transaction;

import io.tidemark.core.value.Names;
import io.tidemark.core.value.TenantId;
import java.util.Comparator;

/** Key of a transaction: tenant, then its id. */
public record TransactionKey(TenantId tenant, String id) implements Comparable<TransactionKey> {

  /** The maximum length of an id. */
  public static final int ID_LENGTH_MAX = 64;

  /** The smallest possible id. */
  public static final String ID_LOWEST = "-";

  static final TransactionKey LOWEST = new TransactionKey(new TenantId("0"), ID_LOWEST);

  private static final Comparator<TransactionKey> ORDER =
      Comparator.comparing(TransactionKey::tenant).thenComparing(TransactionKey::id);

  /**
   * @throws IllegalArgumentException if the id is not {@linkplain #isId valid}
   */
  public TransactionKey {
    if (!isId(id)) {
      throw new IllegalArgumentException("'%s' is not a valid transaction id".formatted(id));
    }
  }

  /**
   * Returns whether the text has 1 to {@link #ID_LENGTH_MAX} characters of {@code A-Za-z0-9._-}.
   */
  public static boolean isId(String text) {
    return !text.isEmpty()
        && text.length() <= ID_LENGTH_MAX
        && Names.hasOnly(
            text,
            c ->
                Names.isAlphanumeric(c)
                    || (c >= 'A' && c <= 'Z')
                    || c == '.'
                    || c == '_'
                    || c == '-');
  }

  @Override
  public String toString() {
    return tenant + "/" + id;
  }

  @Override
  public int compareTo(TransactionKey other) {
    return ORDER.compare(this, other);
  }
}

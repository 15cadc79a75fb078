package io.tidemark.node.log;

/**
 * Marks a submission that failed because the archive is behind. Nodes exchange only a text about
 * such a failure, so this class both writes the text and recognizes it.
 */
public final class ArchiveOutage {
  /** Nodes of different versions must agree on it. */
  private static final String MARK = "the archive is unavailable: ";

  private ArchiveOutage() {}

  /** Returns the detail for a submission that the archive has refused or held for too long. */
  public static String detail(String cause) {
    return MARK
        + cause
        + "; see 'tidemark archive status', and repair the store, or give up exact restores with"
        + " 'tidemark archive set-mode async --force'";
  }

  /** Like {@link #detail}, for a cause that includes its own advice. */
  public static String marked(String cause) {
    return MARK + cause;
  }

  static boolean isMarked(String detail) {
    return detail.startsWith(MARK);
  }
}

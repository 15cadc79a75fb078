package io.tidemark.node.cluster.exchange;

/** The address of a member led to a different node. */
public final class WrongPeerException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient PeerId actual;
  private final boolean rejected;

  WrongPeerException(PeerId expected, PeerId actual, boolean rejected) {
    super(describe(expected, actual), null, false, false);
    this.actual = actual;
    this.rejected = rejected;
  }

  static String describe(PeerId expected, PeerId actual) {
    return "a request for %s reached %s".formatted(expected, actual);
  }

  /** The node that received the request. */
  public PeerId actual() {
    return actual;
  }

  /** Whether that node rejected the request. If not, it has executed it. */
  public boolean wasRejected() {
    return rejected;
  }
}

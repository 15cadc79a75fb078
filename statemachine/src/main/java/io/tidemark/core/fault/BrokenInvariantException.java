package io.tidemark.core.fault;

/** Thrown when the stored state is inconsistent. The node must halt before it issues more IDs. */
public final class BrokenInvariantException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  public BrokenInvariantException(String message) {
    super(message);
  }
}

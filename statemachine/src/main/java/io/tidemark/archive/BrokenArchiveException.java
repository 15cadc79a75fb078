package io.tidemark.archive;

/** An object of the archive is missing or can't be used. The message names it. */
public final class BrokenArchiveException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param found a phrase such as "is missing"
   */
  public BrokenArchiveException(String key, String found) {
    super(key + " " + found);
  }

  public BrokenArchiveException(String key, String found, Throwable cause) {
    super(key + " " + found, cause);
  }
}

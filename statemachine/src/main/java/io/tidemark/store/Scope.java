package io.tidemark.store;

/** Prevents use of a transaction's view or tables after it has ended. Not thread-safe. */
final class Scope {

  private final boolean writable;
  private boolean ended;

  Scope(boolean writable) {
    this.writable = writable;
  }

  boolean isWritable() {
    return writable;
  }

  void end() {
    ended = true;
  }

  void checkReadable() {
    if (ended) {
      throw new IllegalStateException("the transaction of this view or table has ended");
    }
  }

  void checkWritable() {
    checkReadable();
    if (!writable) {
      throw new IllegalStateException("a view can't be written");
    }
  }
}

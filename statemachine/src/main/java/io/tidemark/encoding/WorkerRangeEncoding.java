package io.tidemark.encoding;

import io.tidemark.core.value.WorkerRange;
import org.jspecify.annotations.Nullable;

/** Encodes an optional range of worker numbers as the last item of an array. */
final class WorkerRangeEncoding {

  private WorkerRangeEncoding() {}

  /** Returns how many items {@link #append} writes. */
  static int items(@Nullable WorkerRange range) {
    return range == null ? 0 : 1;
  }

  /** Appends the range. Writes nothing if there is none, as older versions did. */
  static void append(CborWriter out, @Nullable WorkerRange range) {
    if (range != null) {
      out.array(2).number(range.first()).number(range.last()).end();
    }
  }

  /** Reads the appended range, if any. */
  static @Nullable WorkerRange read(CborReader in) {
    if (!in.hasMore()) {
      return null;
    }
    in.open();
    WorkerRange range = new WorkerRange(in.smallNumber(), in.smallNumber());
    in.closeExactly();
    return range;
  }
}

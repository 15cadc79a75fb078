package io.tidemark.snapshot;

/** Receives the progress of a long operation, which consists of consecutive steps. */
public interface Progress {

  /** The size of a step that is not measured in bytes, or whose size is not known. */
  long UNKNOWN = -1;

  /** Ignores all progress. */
  Progress NONE =
      new Progress() {
        @Override
        public void begin(String step, long totalBytes) {}

        @Override
        public void advance(long bytes) {}
      };

  /**
   * Begins a step, which ends the previous one.
   *
   * @param step a phrase such as "loading the rows"
   */
  void begin(String step, long totalBytes);

  /** Adds to the bytes that the current step has processed. */
  void advance(long bytes);
}

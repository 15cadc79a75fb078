package io.tidemark.core.window;

import io.tidemark.core.value.IncarnationNumber;

/** Whose time line a window lies on. */
public sealed interface WindowOwner {

  /** The time line of an incarnation: stamps UUIDv7 and ULID. */
  record TimeLine(IncarnationNumber incarnation) implements WindowOwner {}

  /** The time line of a snowflake worker number: outlives its holders. */
  record Worker(WorkerKey key) implements WindowOwner {}
}

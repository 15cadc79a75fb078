package io.tidemark.core.window;

import io.tidemark.core.value.IncarnationNumber;

/** The owner of the time line that a window belongs to. */
public sealed interface WindowOwner {

  /** The time line of an incarnation, used for UUIDv7 and ULID. */
  record TimeLine(IncarnationNumber incarnation) implements WindowOwner {}

  /** The time line of a snowflake worker number, which continues from holder to holder. */
  record Worker(WorkerKey key) implements WindowOwner {}
}

package io.tidemark.simulation;

import io.tidemark.core.command.Entry;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import java.util.Set;

/** A committed entry of the log. */
sealed interface Logged {

  LogPosition position();

  /** A batch of commands. */
  record Commands(LogPosition position, ClientCall call, Entry entry) implements Logged {}

  /** The voters and listeners, as a new leader appends them. */
  record Voters(LogPosition position, Set<NodeName> names, Set<NodeName> listeners)
      implements Logged {}

  /** A new leader's empty entry. */
  record Nothing(LogPosition position) implements Logged {}

  /** The key of a server's retry cache. */
  record ClientCall(long client, long call) {}
}

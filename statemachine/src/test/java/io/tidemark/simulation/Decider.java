package io.tidemark.simulation;

import io.tidemark.core.CompositeCommands;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.Tables;
import io.tidemark.core.value.LogPosition;
import java.util.List;

/** The core as a replica calls it, so that a broken core can replace the real one. */
@FunctionalInterface
interface Decider {

  /** The real core. */
  Decider REAL = CompositeCommands::apply;

  /** As {@link ReplicatedState#apply}. */
  List<Reply> apply(Tables tables, LogPosition position, Entry entry);
}

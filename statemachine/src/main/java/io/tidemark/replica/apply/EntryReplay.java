package io.tidemark.replica.apply;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.Tables;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.encoding.RecordEncoding;
import io.tidemark.replica.live.ReplicaKeys;
import java.util.List;

/**
 * Applies entries to other tables, with the same result as on the replica that first applied them.
 */
public final class EntryReplay {
  private final ReplicaKeys keys;

  public EntryReplay(MasterKeys masters) {
    this(new ReplicaKeys(masters));
  }

  public EntryReplay(ReplicaKeys keys) {
    this.keys = keys;
  }

  /** Returns an entry's commands, in the order of their replies. Fails like {@link #apply}. */
  public List<Envelope> commandsOf(AppliedEntry entry) {
    return entry.kind() == AppliedEntry.Kind.COMMANDS
        ? keys.decode(entry.bytes()).envelopes()
        : List.of();
  }

  /**
   * Applies the next entry, and returns one reply per command.
   *
   * @throws io.tidemark.crypto.MissingKeyException if its master key is missing
   * @throws io.tidemark.crypto.DecryptionException if it was modified
   * @throws io.tidemark.encoding.EncodingException if it is malformed, or of a later version
   */
  public List<Reply> apply(Tables tables, AppliedEntry entry) {
    LogPosition position = entry.position();
    return switch (entry.kind()) {
      case COMMANDS ->
          EntryApplier.applyCommands(tables, position, entry.key(), keys.decode(entry.bytes()));
      case CONFIGURATION -> {
        ReplicatedState.changeMembers(
            tables, position, RecordEncoding.decodeMembership(entry.bytes()));
        yield List.of();
      }
      case EMPTY -> {
        ReplicatedState.advance(tables, position);
        yield List.of();
      }
    };
  }
}

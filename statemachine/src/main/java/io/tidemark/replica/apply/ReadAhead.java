package io.tidemark.replica.apply;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.live.ReplicaKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the entries that a replica which is behind applies in one transaction.
 *
 * <ol>
 *   <li>They are committed and consecutive.
 *   <li>They only issue IDs or keep time, so no listener reads the state because of them.
 *   <li>None is skipped, has failed before, or is under another key than the current one.
 *   <li>Only the last can be at a multiple of {@link AppliedListener#EXACT_INTERVAL}.
 * </ol>
 */
final class ReadAhead {

  /** Large entries gain little from a batch, which holds all its changes in memory. */
  private static final int BYTES_MAX = 256 << 10;

  private final ReplicaKeys keys;
  private final SkippedEntries skips;

  ReadAhead(ReplicaKeys keys, SkippedEntries skips) {
    this.keys = keys;
    this.skips = skips;
  }

  /** Returns the batch that begins at an index; empty unless a whole interval is waiting. */
  List<DecodedEntry> batch(EntryApplier.Log log, long firstIndex, long commitIndex)
      throws IOException {
    int interval = AppliedListener.EXACT_INTERVAL;
    if (commitIndex - firstIndex < interval) {
      return List.of();
    }
    long lastIndex = Math.ceilDiv(firstIndex, interval) * interval;
    List<DecodedEntry> batch = new ArrayList<>(interval);
    int bytes = 0;
    for (long index = firstIndex; index <= lastIndex && bytes < BYTES_MAX; index++) {
      DecodedEntry next = decodeIfRoutine(log.get(index));
      if (next == null) {
        break;
      }
      batch.add(next);
      bytes += next.sizeBytes();
    }
    return List.copyOf(batch);
  }

  private @Nullable DecodedEntry decodeIfRoutine(@Nullable LogEntryProto logged) {
    if (logged == null || !logged.hasStateMachineLogEntry()) {
      return null;
    }
    LogPosition position = new LogPosition(logged.getTerm(), logged.getIndex());
    if (skips.skipped().contains(position) || position.equals(skips.failed().orElse(null))) {
      return null;
    }
    ByteString stored = logged.getStateMachineLogEntry().getLogData();
    WrappedKey key = EncryptedEntry.keyOf(stored.asReadOnlyByteBuffer());
    DataKey current = keys.current();
    if (!Objects.equals(key, current == null ? null : current.wrapped())) {
      return null;
    }
    Entry entry = keys.decode(stored.toByteArray());
    for (Envelope envelope : entry.envelopes()) {
      if (!isRoutine(envelope.command())) {
        return null;
      }
    }
    return new DecodedEntry(position, logged.getSerializedSize(), stored, key, entry);
  }

  private static boolean isRoutine(Command command) {
    return switch (command) {
      case IdempotentCommand.Execute execute -> isRoutine(execute.command());
      case IdempotentCommand.BindRef _,
          IdempotentCommand.BindId _,
          IdempotentCommand.KeepIds _,
          LineCommand.ReserveRange _,
          LineCommand.ReserveTimestamps _,
          SeriesCommand.Take _,
          TransactionCommand.Reserve _,
          TransactionCommand.Commit _,
          WindowCommand.ExtendWindow _,
          IncarnationCommand.ReportClock _ ->
          true;
      default -> false;
    };
  }
}

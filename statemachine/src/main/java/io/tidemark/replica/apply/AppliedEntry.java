package io.tidemark.replica.apply;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.encoding.RecordEncoding;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A log entry as it was applied. {@link EntryReplay} applies it again.
 *
 * @param bytes the same on every member; not copied, so don't modify them
 */
@SuppressWarnings("ArrayRecordComponent") // Entries are large, and equality compares the contents.
public record AppliedEntry(LogPosition position, Kind kind, byte[] bytes) {

  /** What the bytes hold. */
  public enum Kind {
    /** Nothing: the entry is Raft's own, or was skipped. */
    EMPTY,
    /** Commands as the log stores them, so encrypted if the cluster is. */
    COMMANDS,
    /** The members. */
    CONFIGURATION
  }

  public static AppliedEntry empty(LogPosition position) {
    return new AppliedEntry(position, Kind.EMPTY, new byte[0]);
  }

  public static AppliedEntry commands(LogPosition position, byte[] stored) {
    return new AppliedEntry(position, Kind.COMMANDS, stored);
  }

  public static AppliedEntry configuration(LogPosition position, Membership members) {
    return new AppliedEntry(position, Kind.CONFIGURATION, RecordEncoding.encodeMembership(members));
  }

  /** Returns the key that the entry is encrypted with, or null. */
  public @Nullable WrappedKey key() {
    return kind == Kind.COMMANDS ? EncryptedEntry.keyOf(ByteBuffer.wrap(bytes)) : null;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof AppliedEntry that
        && position.equals(that.position)
        && kind == that.kind
        && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Objects.hash(position, kind, Arrays.hashCode(bytes));
  }

  @Override
  public String toString() {
    return "%s at %s, %d bytes".formatted(kind, position, bytes.length);
  }
}

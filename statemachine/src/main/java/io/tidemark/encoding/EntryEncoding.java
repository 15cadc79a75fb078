package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.ValueEncoding.CLOCKS;
import static io.tidemark.encoding.ValueEncoding.INCARNATION;
import static io.tidemark.encoding.ValueEncoding.NODE;
import static io.tidemark.encoding.ValueEncoding.TENANT;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.NodeName;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes a log entry as {@code [version, [envelope, ...], ? clocks, ? lead]}. {@link #decode}
 * accepts everything that {@link #encode} writes.
 */
public final class EntryEncoding {

  /**
   * The highest format version that this node reads. Only an entry that finishes an upgrade has it.
   * Earlier releases would reject that command as unknown, and then apply the rest of the log at
   * the wrong feature level. The version makes them halt instead.
   */
  public static final int VERSION = 2;

  /** The format version of all other entries. */
  private static final int ORDINARY_VERSION = 1;

  /** The maximum number of envelopes in an entry. */
  public static final int ENVELOPES_MAX = 10_000;

  /** The maximum size of an entry. */
  public static final int ENTRY_BYTES_MAX = 4 << 20;

  private static final Codec<Envelope> ENVELOPE =
      array(f ->
          new Envelope(
              f.field(NODE, Envelope::proposer),
              f.field(INCARNATION, Envelope::incarnation),
              f.number(Envelope::clockMillis),
              f.number(Envelope::nonce),
              f.field(TENANT, Envelope::tenant),
              f.text(Envelope::principal),
              f.text(Envelope::requestId),
              f.integer(Envelope::featureLevel),
              f.field(CommandEncoding.COMMAND, Envelope::command)));

  private static final Codec<Map<NodeName, Long>> VOTER_CLOCKS =
      CLOCKS.map(Map::copyOf, TreeMap::new);

  private static final Codec<Entry> ENTRY =
      array(f -> {
        f.version(VERSION, entry -> finishesUpgrade(entry) ? VERSION : ORDINARY_VERSION);
        return new Entry(
            f.list(ENVELOPE, Entry::envelopes),
            f.optional(VOTER_CLOCKS, Entry::clockMillis, Map.of()),
            f.optional(Codec.NUMBER, Entry::leadMillis, 0L));
      });

  private EntryEncoding() {}

  /**
   * Encodes an entry deterministically.
   *
   * @throws IllegalArgumentException if the entry has more than {@link #ENVELOPES_MAX} envelopes,
   *     more than {@link #ENTRY_BYTES_MAX} bytes, or a command that this version doesn't know
   */
  public static byte[] encode(Entry entry) {
    if (entry.envelopes().size() > ENVELOPES_MAX) {
      throw new IllegalArgumentException(
          "an entry of %d envelopes is over the limit of %d"
              .formatted(entry.envelopes().size(), ENVELOPES_MAX));
    }
    byte[] bytes = ENTRY.encode(entry);
    if (bytes.length > ENTRY_BYTES_MAX) {
      throw new IllegalArgumentException(
          "an entry of %d bytes is over the limit of %d".formatted(bytes.length, ENTRY_BYTES_MAX));
    }
    return bytes;
  }

  /**
   * Decodes an entry. A command of an unknown type becomes {@link
   * io.tidemark.core.command.Command.Unrecognized}.
   *
   * @throws MalformedEncodingException if the bytes are not an entry
   * @throws UnsupportedVersionException if a later version wrote them
   */
  public static Entry decode(byte[] bytes) {
    if (bytes.length > ENTRY_BYTES_MAX) {
      throw new MalformedEncodingException(
          "an entry of %d bytes is over the limit of %d".formatted(bytes.length, ENTRY_BYTES_MAX));
    }
    Entry entry = ENTRY.decode("an entry", bytes);
    if (entry.envelopes().size() > ENVELOPES_MAX) {
      throw new MalformedEncodingException(
          "an entry is malformed: more than %d envelopes".formatted(ENVELOPES_MAX));
    }
    return entry;
  }

  private static boolean finishesUpgrade(Entry entry) {
    for (Envelope envelope : entry.envelopes()) {
      if (envelope.command() instanceof IncarnationCommand.FinishUpgrade) {
        return true;
      }
    }
    return false;
  }
}

package io.tidemark.encoding;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import java.util.List;

/**
 * Encodes a log entry as {@code [version, [envelope, ...], ? clocks]}. {@link #decode} accepts
 * everything that {@link #encode} writes.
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
    byte[] bytes = CborWriter.encode(out -> write(out, entry));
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
    return CborReader.decode("an entry", bytes, EntryEncoding::read);
  }

  private static void write(CborWriter out, Entry entry) {
    boolean hasClocks = !entry.clockMillis().isEmpty();
    out.array(hasClocks ? 3 : 2)
        .number(finishesUpgrade(entry) ? VERSION : ORDINARY_VERSION)
        .list(entry.envelopes(), EntryEncoding::writeEnvelope);
    if (hasClocks) {
      RecordEncoding.writeByNode(out, entry.clockMillis(), Long::longValue);
    }
    out.end();
  }

  private static boolean finishesUpgrade(Entry entry) {
    return entry.envelopes().stream()
        .anyMatch(envelope -> envelope.command() instanceof IncarnationCommand.FinishUpgrade);
  }

  private static Entry read(CborReader in) {
    in.open().version(VERSION);
    List<Envelope> envelopes = in.list(EntryEncoding::readEnvelope);
    Entry entry =
        in.hasMore()
            ? new Entry(envelopes, RecordEncoding.readByNode(in, CborReader::number))
            : new Entry(envelopes);
    in.close();
    if (entry.envelopes().size() > ENVELOPES_MAX) {
      throw in.malformed("more than %d envelopes".formatted(ENVELOPES_MAX));
    }
    return entry;
  }

  private static void writeEnvelope(CborWriter out, Envelope envelope) {
    out.array(9)
        .text(envelope.proposer().value())
        .number(envelope.incarnation().value())
        .number(envelope.clockMillis())
        .number(envelope.nonce())
        .text(envelope.tenant().value())
        .text(envelope.principal())
        .text(envelope.requestId())
        .number(envelope.featureLevel())
        .item(envelope.command(), CommandEncoding::write)
        .end();
  }

  private static Envelope readEnvelope(CborReader in) {
    in.open();
    Envelope envelope =
        new Envelope(
            new NodeName(in.text()),
            ValueEncoding.readIncarnation(in),
            in.number(),
            in.number(),
            new TenantId(in.text()),
            in.text(),
            in.text(),
            in.smallNumber(),
            CommandEncoding.read(in));
    in.close();
    return envelope;
  }
}

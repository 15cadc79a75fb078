package io.tidemark.tools.event;

import io.tidemark.core.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks files of events: each line holds the hash of the one before, also in the file before, and
 * the last one of a file is signed. Needs no cluster. For one thread.
 */
final class ChainCheck {

  /** Of a file that is no export, nobody reads more. */
  private static final int FINDINGS_MAX = 100;

  private static final String ID = "{\"id\":\"";
  private static final String HASH = "\",\"prev\":\"";
  private static final int HASH_LENGTH = 64;
  private static final int BUFFER_BYTES = 1 << 16;

  private static final String RESTORED = "\"action\":\"cluster.restored\"";

  private final MessageDigest digest;
  private final String begin;

  /** Where a restored cluster may go on: behind any event that its backup had. */
  private final Set<Long> hashes = new HashSet<>();

  private final List<String> findings = new ArrayList<>();
  private @Nullable Line last;
  private long lines;
  private long events;
  private @Nullable CheckpointLine checkpoint;

  /**
   * A check of one chain.
   *
   * @param after the event behind which the files begin; empty if they have all
   */
  ChainCheck(String after) {
    this.begin = after;
    this.digest = Sha256.begin();
  }

  /** An event, as far as the chain goes. */
  private record Line(long place, String id, String before, String hash) {

    long number() {
      return number(id);
    }

    static long number(String id) {
      String digits = id.substring(id.lastIndexOf('-') + 1);
      return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : -1;
    }
  }

  /** Reads the next file. Only a line feed ends a line, or a changed one could go unseen. */
  void read(InputStream in) throws IOException {
    lines = 0;
    checkpoint = null;
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int read = in.read(buffer);
        read >= 0 && findings.size() < FINDINGS_MAX;
        read = in.read(buffer)) {
      int begin = 0;
      for (int i = 0; i < read && findings.size() < FINDINGS_MAX; i++) {
        if (buffer[i] == '\n') {
          line.write(buffer, begin, i - begin);
          next(line.toByteArray());
          line.reset();
          begin = i + 1;
        }
      }
      line.write(buffer, begin, read - begin);
    }
    if (line.size() > 0) {
      findings.add("the last line has no end");
    }
    if (checkpoint == null) {
      findings.add(
          "the file has no signature at its end: lines are missing there, or it is no export");
    }
  }

  /** What is wrong with the last file, a line each; none if nothing is. */
  List<String> takeFindings() {
    List<String> taken = List.copyOf(findings);
    findings.clear();
    return taken;
  }

  long events() {
    return events;
  }

  /** The signature of the last file; null if there is none that holds. */
  @Nullable CheckpointLine checkpoint() {
    return checkpoint;
  }

  private void next(byte[] line) {
    lines++;
    String text = new String(line, StandardCharsets.ISO_8859_1);
    if (checkpoint != null) {
      findings.add("line %d: something follows the signature".formatted(lines));
    } else if (text.startsWith(CheckpointLine.BEGIN)) {
      end(text);
    } else {
      add(text, line);
    }
  }

  private void add(String text, byte[] bytes) {
    events++;
    int hash = text.indexOf(HASH);
    int end = hash + HASH.length() + HASH_LENGTH;
    if (!text.startsWith(ID) || hash < 0 || text.length() <= end || text.charAt(end) != '"') {
      findings.add("line %d is no event, or was changed".formatted(lines));
      last = null;
      return;
    }
    byte[] own = digest.digest(bytes);
    Line line =
        new Line(
            lines,
            text.substring(ID.length(), hash),
            text.substring(hash + HASH.length(), end),
            HexFormat.of().formatHex(own));
    if (events == 1) {
      checkBegin(line);
    }
    if (!follows(line.before()) && !(text.contains(RESTORED) && isKnown(line.before()))) {
      findings.add(gap(line));
    }
    hashes.add(shortened(own));
    last = line;
  }

  private void checkBegin(Line first) {
    long expected = begin.isEmpty() ? 1 : Line.number(begin) + 1;
    if (first.number() != expected) {
      findings.add(
          "line 1: the events before %s are missing; if they are kept elsewhere, name the last one with --after"
              .formatted(first.id()));
    }
  }

  private static long shortened(byte[] hash) {
    return ByteBuffer.wrap(hash).getLong();
  }

  private boolean isKnown(String hash) {
    return hash.matches("[0-9a-f]{64}")
        && hashes.contains(shortened(HexFormat.of().parseHex(hash)));
  }

  /** A changed line is not the one whose hash the next one holds. */
  private boolean follows(String hash) {
    return last == null || last.hash().equals(hash);
  }

  private String gap(Line next) {
    Line known = Objects.requireNonNull(last);
    return next.number() > known.number() + 1
        ? "line %d: events are missing between %s and %s, or the first of them was changed"
            .formatted(known.place(), known.id(), next.id())
        : "line %d: event %s was changed, or the one behind it"
            .formatted(known.place(), known.id());
  }

  private void end(String text) {
    try {
      CheckpointLine signed = CheckpointLine.read(text);
      checkpoint = signed;
      Line known = last;
      if (known != null && !known.hash().equals(signed.hash())) {
        findings.add(
            "line %d: event %s was changed, or events behind it are missing"
                .formatted(known.place(), known.id()));
      }
    } catch (IllegalArgumentException e) {
      findings.add("line %d: the signature was changed: %s".formatted(lines, e.getMessage()));
    }
  }
}

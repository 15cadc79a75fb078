package io.tidemark.tools.event;

import io.tidemark.core.value.Sha256;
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
 * Verifies event files offline. Each line contains the hash of the previous line, even across
 * files, and each file ends with a signature. Not thread-safe.
 */
final class ChainCheck {

  /** Limits the output for a file that is not an export at all. */
  private static final int FINDINGS_MAX = 100;

  private static final String ID = "{\"id\":\"";
  private static final String HASH = "\",\"prev\":\"";
  private static final int HASH_LENGTH = 64;
  private static final int BUFFER_BYTES = 1 << 16;

  private static final String RESTORED = "\"action\":\"cluster.restored\"";

  private final MessageDigest digest;
  private final String begin;

  /** Hash prefixes of all events seen. A restored cluster may continue from any of them. */
  private final Set<Long> hashes = new HashSet<>();

  private final List<String> findings = new ArrayList<>();
  private @Nullable Line last;
  private long lines;
  private long events;
  private @Nullable CheckpointLine checkpoint;

  /**
   * Creates a check for one chain.
   *
   * @param after the event that precedes the first file; empty if the files start at the first
   *     event
   */
  ChainCheck(String after) {
    this.begin = after;
    this.digest = Sha256.begin();
  }

  /** The parts of an event that the hash chain needs. */
  private record Line(long place, String id, String before, String hash) {

    long number() {
      return number(id);
    }

    static long number(String id) {
      String digits = id.substring(id.lastIndexOf('-') + 1);
      return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : -1;
    }
  }

  /** Reads the next file. Only LF ends a line, so that a changed line ending is detected. */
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

  /** Returns and clears the problems found in the last file, one line each. */
  List<String> takeFindings() {
    List<String> taken = List.copyOf(findings);
    findings.clear();
    return taken;
  }

  long events() {
    return events;
  }

  /** Returns the last file's signature, or null if it has no valid one. */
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
      findings.add("line %d is not an event, or was changed".formatted(lines));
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

  /** Returns whether the previous line has this hash. A mismatch means it was changed. */
  private boolean follows(String hash) {
    return last == null || last.hash().equals(hash);
  }

  private String gap(Line next) {
    Line known = Objects.requireNonNull(last);
    return next.number() > known.number() + 1
        ? "line %d: events are missing between %s and %s, or the first of them was changed"
            .formatted(known.place(), known.id(), next.id())
        : "line %d: event %s was changed, or the one after it".formatted(known.place(), known.id());
  }

  private void end(String text) {
    try {
      CheckpointLine signed = CheckpointLine.read(text);
      checkpoint = signed;
      Line known = last;
      if (known != null && !known.hash().equals(signed.hash())) {
        findings.add(
            "line %d: event %s was changed, or events after it are missing"
                .formatted(known.place(), known.id()));
      }
    } catch (IllegalArgumentException e) {
      findings.add("line %d: the signature was changed: %s".formatted(lines, e.getMessage()));
    }
  }
}

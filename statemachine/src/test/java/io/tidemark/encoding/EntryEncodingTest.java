package io.tidemark.encoding;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.incarnation.IncarnationCommand;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EntryEncodingTest {

  @Test
  void anEntryRoundTrips() {
    forAll(any -> {
      Entry entry = new AnyValue(any.seed()).entry();
      assertEquals(entry, EntryEncoding.decode(EntryEncoding.encode(entry)));
    });
  }

  @Test
  void theSameEntryGivesTheSameBytes() {
    forAll(
        200,
        any -> {
          long seed = any.seed();
          byte[] bytes = EntryEncoding.encode(new AnyValue(seed).entry());
          assertArrayEquals(bytes, EntryEncoding.encode(new AnyValue(seed).entry()));
          assertArrayEquals(bytes, EntryEncoding.encode(EntryEncoding.decode(bytes)));
        });
  }

  @Test
  void anEntryOfALaterVersionIsRefusedWithAnUpgradeHint() {
    byte[] later = CborWriter.encode(out -> out.open().number(3).open().close().flag(true).close());
    UnsupportedVersionException refused =
        assertThrows(UnsupportedVersionException.class, () -> EntryEncoding.decode(later));
    assertEquals(
        "an entry has format version 3, this node knows up to 2; upgrade this node",
        refused.getMessage());
  }

  @Test
  void onlyAnEntryThatFinishesAnUpgradeHasAVersionThatEarlierReleasesRefuse() {
    Envelope clock = Samples.envelope(new IncarnationCommand.ReportClock());
    Envelope finish = Samples.envelope(new IncarnationCommand.FinishUpgrade(6));
    assertEquals(1, EntryEncoding.encode(new Entry(List.of(clock)))[1]);
    assertEquals(2, EntryEncoding.encode(new Entry(List.of(clock, finish)))[1]);
  }

  @Test
  void fieldsThatALaterVersionAppendedAreSkipped() {
    Entry entry = new Entry(List.of(Samples.envelope(new IncarnationCommand.ReportClock())));
    byte[] appended =
        CborWriter.encode(out ->
            out.open()
                .number(1)
                .open()
                .open()
                .text("n3")
                .number(77)
                .number(1_800_000_000_001L)
                .number(-1_234_567_890_123L)
                .text("acme")
                .text("alice@example.com")
                .text("req-01")
                .number(1)
                .open()
                .text("clock")
                .text("a field of the command")
                .close()
                .text("a field of the envelope")
                .open()
                .open()
                .nullValue()
                .close()
                .close()
                .close()
                .close()
                .open() // No clock readings.
                .close()
                .number(0) // No lead.
                .text("a field of the entry")
                .close());
    assertEquals(entry, EntryEncoding.decode(appended));
  }

  @Test
  void anUnknownEnumNameIsRejected() {
    byte[] bytes =
        EntryEncoding.encode(
            new Entry(Samples.commands().stream().map(Samples::envelope).toList()));
    for (String word : List.of("uuid7", "range", "absent", "worker")) {
      assertThrows(
          UnsupportedVersionException.class,
          () -> EntryEncoding.decode(Bytes.replaceText(bytes, word, "z".repeat(word.length()))));
    }
  }

  @Test
  void anEntryOverALimitIsNotWritten() {
    Envelope envelope = Samples.envelope(new IncarnationCommand.ReportClock());
    List<Envelope> most = Collections.nCopies(EntryEncoding.ENVELOPES_MAX, envelope);
    assertEquals(most, EntryEncoding.decode(EntryEncoding.encode(new Entry(most))).envelopes());
    List<Envelope> tooMany = Collections.nCopies(EntryEncoding.ENVELOPES_MAX + 1, envelope);
    assertThrows(IllegalArgumentException.class, () -> EntryEncoding.encode(new Entry(tooMany)));
    Envelope long1 =
        Samples.envelope(
            TestCommands.registerIncarnation("x".repeat(EntryEncoding.ENTRY_BYTES_MAX)));
    assertThrows(
        IllegalArgumentException.class, () -> EntryEncoding.encode(new Entry(List.of(long1))));
  }

  @Test
  void anEntryOverALimitIsNotRead() {
    assertThrows(
        MalformedEncodingException.class,
        () -> EntryEncoding.decode(new byte[EntryEncoding.ENTRY_BYTES_MAX + 1]));
  }

  @Test
  void anUnrecognizedCommandCanBeReadButNeverWritten() {
    Entry entry = new Entry(List.of(Samples.envelope(new Command.Unrecognized("teleport"))));
    assertThrows(IllegalArgumentException.class, () -> EntryEncoding.encode(entry));
  }

  @Test
  void textThatUtf8CannotCarryIsStillReadableByEveryNode() {
    Entry entry =
        new Entry(List.of(Samples.envelope(TestCommands.registerIncarnation("a\ud800b"))));
    Command read = EntryEncoding.decode(EntryEncoding.encode(entry)).envelopes().get(0).command();
    assertEquals(TestCommands.registerIncarnation("a?b"), read);
  }

  @Test
  void aThousandEnvelopesStayFarBelowTheLimit() {
    List<Envelope> envelopes =
        Stream.generate(() -> Samples.commands().get(2))
            .limit(1_000)
            .map(Samples::envelope)
            .toList();
    assertTrue(EntryEncoding.encode(new Entry(envelopes)).length < 110_000);
  }
}

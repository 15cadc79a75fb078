package io.tidemark.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.Subtypes;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKey;
import io.tidemark.replica.apply.AppliedEntry;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GrantDigestTest {

  @Test
  void everySubjectIsDigestedOrKnownToGrantNoNumbers() {
    String digested =
        "command document incarnation issuer lease line register series transaction window";
    String withoutNumbers =
        "access archive compensation encryption event limit namespace tenant time";
    Set<String> known = Set.of((digested + " " + withoutNumbers).split(" "));
    for (Class<?> outcome : Subtypes.recordsOf(Outcome.class)) {
      assertTrue(
          known.contains(outcome.getPackageName().replace("io.tidemark.core.", "")),
          "if %s grants numbers, add it to GrantDigest".formatted(outcome));
    }
  }

  @Test
  void theNumbersAndWhoGotThemChangeTheDigest() {
    Outcome rejected = Outcome.Rejected.of(RejectionReason.PRECONDITION_FAILED, "");
    List<Long> digests =
        List.of(
            digest(range(1, "2026", 5), rejected),
            digest(range(2, "2026", 5), rejected),
            digest(range(1, "2027", 5), rejected),
            digest(range(1, "2026", 6), rejected),
            digest(rejected, range(1, "2026", 5)),
            digest(range(1, "2026", 5), new LineOutcome.RangeSealed()));
    assertEquals(digests.size(), Set.copyOf(digests).size());
  }

  @Test
  void theValuesOfEachUnprintedSeriesChangeTheDigest() {
    List<Long> digests =
        List.of(
            digest(new SeriesOutcome.Taken(1, List.of(5L, 7L), 1, 1)),
            digest(new SeriesOutcome.Taken(2, List.of(5L, 7L), 1, 1)),
            digest(new SeriesOutcome.Taken(1, List.of(7L, 5L), 1, 1)),
            digest(new SeriesOutcome.Taken(1, List.of(5L, 7L), 2, 1)));

    assertEquals(digests.size(), Set.copyOf(digests).size());
  }

  @Test
  void theTextOfARejectionDoesNotChangeTheDigest() {
    assertEquals(
        digest(Outcome.Rejected.of(RejectionReason.PRECONDITION_FAILED, "no")),
        digest(Outcome.Rejected.of(RejectionReason.PRECONDITION_FAILED, "not now")));
  }

  @Test
  void onlyTheDigestOfAnEncryptedEntryIsHashedWithTheSecret() {
    byte[] clear = new byte[8];
    assertEquals(digest(), archivedDigest(clear));
    assertEquals(
        0xA851E0A86B2F18ABL,
        archivedDigest(EncryptedEntry.encrypt(clear, DataKey.generate(MasterKey.generate()))));
  }

  private static long archivedDigest(byte[] stored) {
    AppliedEntry entry = AppliedEntry.commands(new LogPosition(1, 7), stored);
    ClusterSecret secret = new ClusterSecret("5e".repeat(ClusterSecret.BYTES));
    return ArchivedEntry.of(entry, List.of(), secret).grantDigest();
  }

  private static Outcome range(long namespace, String label, long first) {
    return new LineOutcome.RangeReserved(
        namespace,
        new PeriodLabel(label),
        new IdRange(first, 9, 1),
        1,
        TimeWindow.EMPTY,
        DocumentDetails.NONE);
  }

  private static long digest(Outcome... outcomes) {
    return GrantDigest.of(
        Stream.of(outcomes).map(o -> new Reply(IncarnationNumber.NONE, 0, 0, o)).toList());
  }
}

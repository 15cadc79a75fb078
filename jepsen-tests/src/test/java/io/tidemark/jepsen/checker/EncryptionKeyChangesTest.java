package io.tidemark.jepsen.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class EncryptionKeyChangesTest {
  private static final String COMPLETE = "{'enabled':true,'complete':true}";

  private static HistoryBuilder rotated(String... keys) {
    HistoryBuilder history = new HistoryBuilder().nemesis("begin", "{'encryption':true}");
    for (String key : keys) {
      history.nemesis(EncryptionKeyChanges.COMPLETED, "{'change':'%s'}".formatted(key));
    }
    return history;
  }

  private static Validity endingWith(HistoryBuilder history, String status) {
    return history
        .nemesis(EncryptionKeyChanges.LAST_STATUS, status)
        .checkedBy(new EncryptionKeyChanges())
        .validity();
  }

  @Test
  void aClearRunNeedsNoRotation() {
    HistoryBuilder clear = new HistoryBuilder().nemesis("begin", "{'encryption':false}");
    assertEquals(Validity.VALID, clear.checkedBy(new EncryptionKeyChanges()).validity());
  }

  @Test
  void bothKeysMustHaveBeenRotated() {
    assertEquals(Validity.VALID, endingWith(rotated("data", "master"), COMPLETE));
    assertEquals(Validity.INVALID, endingWith(rotated("data"), COMPLETE));
    assertEquals(Validity.INVALID, endingWith(rotated("master"), COMPLETE));
  }

  @Test
  void theStatusMustEndComplete() {
    assertEquals(
        Validity.INVALID,
        endingWith(rotated("data", "master"), "{'enabled':true,'complete':false}"));
    assertEquals(
        Validity.UNKNOWN,
        rotated("data", "master").checkedBy(new EncryptionKeyChanges()).validity());
  }

  @Test
  void aRefusalIsExpectedButAnInternalErrorIsNot() {
    HistoryBuilder refused =
        rotated("data", "master").nemesis(EncryptionKeyChanges.REQUESTED, "{'status':503}");
    assertEquals(Validity.VALID, endingWith(refused, COMPLETE));
    assertEquals(
        Validity.INVALID,
        endingWith(refused.nemesis(EncryptionKeyChanges.REQUESTED, "{'status':500}"), COMPLETE));
  }
}

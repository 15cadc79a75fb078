package io.tidemark.encoding;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.line.LineOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplyEncodingTest {

  @Test
  void repliesRoundTrip() {
    forAll(any -> {
      long seed = any.seed();
      List<Reply> replies = new AnyValue(seed).replies();
      byte[] bytes = ReplyEncoding.encode(replies);
      assertEquals(replies, ReplyEncoding.decode(bytes));
      assertArrayEquals(bytes, ReplyEncoding.encode(new AnyValue(seed).replies()));
    });
  }

  @Test
  void anOutcomeOfALaterVersionIsRefusedWithAnUpgradeHint() {
    byte[] bytes =
        Bytes.replaceText(
            ReplyEncoding.encode(List.of(Samples.reply(new LineOutcome.RangeSealed()))),
            "sealed",
            "melted");
    UnsupportedVersionException refused =
        assertThrows(UnsupportedVersionException.class, () -> ReplyEncoding.decode(bytes));
    assertEquals(
        "outcome 'melted' is not known to this node; it was written by a later version; upgrade"
            + " this node",
        refused.getMessage());
  }

  @Test
  void aRejectionReasonOfALaterVersionIsRefused() {
    Outcome rejected = Outcome.Rejected.of(RejectionReason.NOT_OWNER, "no");
    byte[] bytes =
        Bytes.replaceText(
            ReplyEncoding.encode(List.of(Samples.reply(rejected))), "not_owner", "not_today");
    assertThrows(UnsupportedVersionException.class, () -> ReplyEncoding.decode(bytes));
  }
}

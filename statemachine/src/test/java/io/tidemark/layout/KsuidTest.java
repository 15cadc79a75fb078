package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.ksuid.Ksuid;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KsuidTest {

  private static final int COUNTER_MAX = (1 << 22) - 1;
  private static final int INSTANCE_MAX = (1 << 28) - 1;
  private static final long START_MILLIS = KsuidLayout.EPOCH_SECONDS * 1_000;

  private static String text(long millis, int counter, int instance, long random) {
    return KsuidText.format(
        KsuidLayout.seconds(millis),
        KsuidLayout.most(millis, counter, instance, random),
        Long.rotateLeft(random, 7));
  }

  private static KsuidText.Parts parts(String text) {
    return KsuidText.parse(text).orElseThrow();
  }

  @Test
  void everyFieldRoundTrips() {
    forAll(any -> {
      long sinceStart = any.longIn(0, 4_294_967_295_999L);
      int counter = any.intIn(0, COUNTER_MAX);
      int instance = any.intIn(0, INSTANCE_MAX);
      long random = any.longValue();

      long millis = START_MILLIS + sinceStart;
      KsuidText.Parts ksuid = parts(text(millis, counter, instance, random));

      assertEquals(millis, KsuidLayout.millis(ksuid));
      assertEquals(counter, KsuidLayout.counter(ksuid));
      assertEquals(instance, KsuidLayout.instance(ksuid));
    });
  }

  @Test
  void aLaterStampSortsHigherRegardlessOfTheOtherBits() {
    forAll(any -> {
      long sinceStart = any.longIn(0, 4_294_967_295_998L);
      int counter = any.intIn(0, COUNTER_MAX - 1);
      boolean nextMillisecond = any.booleanValue();
      int instance = any.intIn(0, INSTANCE_MAX);
      int otherInstance = any.intIn(0, INSTANCE_MAX);
      long random = any.longValue();

      long millis = START_MILLIS + sinceStart;
      String earlier = text(millis, counter, instance, random);
      String later =
          nextMillisecond
              ? text(millis + 1, 0, otherInstance, ~random)
              : text(millis, counter + 1, otherInstance, ~random);

      assertTrue(earlier.compareTo(later) < 0, () -> earlier + " " + later);
    });
  }

  /** For the seconds that the library can read: from 2014-11 to 2082. */
  @Test
  void theJavaLibraryWritesAndReadsTheSame() {
    forAll(any -> {
      long seconds = any.longIn(1 << 24, Integer.MAX_VALUE);
      long most = any.longValue();
      long least = any.longValue();

      byte[] bytes =
          ByteBuffer.allocate(20).putInt((int) seconds).putLong(most).putLong(least).array();
      String text = KsuidText.format(seconds, most, least);

      Ksuid reference = Ksuid.fromString(text);
      assertArrayEquals(bytes, reference.asBytes());
      assertEquals(reference.toString(), text);
      assertEquals(
          Optional.of(new KsuidText.Parts(seconds, new Bits128(most, least))),
          KsuidText.parse(text));
    });
  }

  @Test
  void theJavaLibraryReadsOurTime() {
    forAll(any -> {
      long sinceStart = any.longIn((1 << 24) * 1_000L, Integer.MAX_VALUE * 1_000L);
      int counter = any.intIn(0, COUNTER_MAX);

      long millis = START_MILLIS + sinceStart;
      Ksuid reference = Ksuid.fromString(text(millis, counter, 1, 2));

      assertEquals(Instant.ofEpochSecond(millis / 1_000), reference.getInstant());
    });
  }

  /** The example from the reference implementation's documentation. */
  @Test
  void theDocumentedExampleIsReadAndWritten() {
    KsuidText.Parts ksuid = parts("0ujtsYcgvSTl8PAuAdqWYSMnLOv");
    Bits128 payload = new Bits128(0xB5A1_CD34_B5F9_9D11L, 0x54FB_6853_345C_9735L);

    assertEquals(new KsuidText.Parts(107_608_047, payload), ksuid);
    assertEquals(
        "0ujtsYcgvSTl8PAuAdqWYSMnLOv",
        KsuidText.format(107_608_047, payload.most(), payload.least()));
  }

  /** Bounds and broken texts from the reference implementation's tests. */
  @Test
  void minAndMaxHave27DigitsAndLargerValuesAreRefused() {
    assertEquals("0".repeat(27), KsuidText.format(0, 0, 0));
    assertEquals("aWgEPTl1tmebfsQzFP4bxwgy80V", KsuidText.format(0xFFFF_FFFFL, -1, -1));
    for (String text :
        List.of(
            "",
            "123",
            "0".repeat(26),
            "0".repeat(28),
            "aWgEPTl1tmebfsQzFP4bxwgy80W",
            "aaaaaaaaaaaaaaaaaaaaaaaaaaa",
            "aWgEPTl1tmebfsQzFP4bxwgy80!",
            "0??????????????????????????")) {
      assertEquals(Optional.empty(), KsuidText.parse(text), text);
    }
  }

  @Test
  void aForeignKsuidRevealsItsTimeOnlyToTheSecond() {
    KsuidText.Parts foreign = new KsuidText.Parts(5, new Bits128(-1, -1));

    assertEquals(START_MILLIS + 5_000, KsuidLayout.millis(foreign));
  }

  @Test
  void aValueThatDoesNotFitItsFieldIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> KsuidLayout.seconds(START_MILLIS - 1));
    assertThrows(IllegalArgumentException.class, () -> KsuidLayout.seconds(KsuidLayout.END_MILLIS));
    assertEquals(0xFFFF_FFFFL, KsuidLayout.seconds(KsuidLayout.END_MILLIS - 1));
    assertThrows(IllegalArgumentException.class, () -> KsuidLayout.most(0, COUNTER_MAX + 1, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> KsuidLayout.most(0, 0, INSTANCE_MAX + 1, 0));
    assertThrows(IllegalArgumentException.class, () -> KsuidText.format(1L << 32, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> KsuidText.format(-1, 0, 0));
    assertEquals(
        Instant.parse("2150-06-19T23:21:36Z"), Instant.ofEpochMilli(KsuidLayout.END_MILLIS));
  }
}

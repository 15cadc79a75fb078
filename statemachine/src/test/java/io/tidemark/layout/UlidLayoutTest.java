package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.f4b6a3.ulid.Ulid;
import org.junit.jupiter.api.Test;

class UlidLayoutTest {

  private static final long MILLIS_MAX = (1L << 48) - 1;
  private static final int COUNTER_MAX = (1 << 22) - 1;
  private static final int INSTANCE_MAX = (1 << 28) - 1;
  private static final int RANDOM_MAX = (1 << 30) - 1;

  private static Bits128 ulid(long millis, int counter, int instance, long random) {
    return new Bits128(
        UlidLayout.most(millis, counter), UlidLayout.least(counter, instance, random));
  }

  private static String text(Bits128 ulid) {
    return UlidText.format(ulid.most(), ulid.least());
  }

  @Test
  void everyFieldRoundTrips() {
    forAll(any -> {
      long millis = any.longIn(0, MILLIS_MAX);
      int counter = any.intIn(0, COUNTER_MAX);
      int instance = any.intIn(0, INSTANCE_MAX);
      long random = any.longValue();

      Bits128 ulid = ulid(millis, counter, instance, random);

      assertEquals(millis, UlidLayout.millis(ulid));
      assertEquals(counter, UlidLayout.counter(ulid));
      assertEquals(instance, UlidLayout.instance(ulid));
      assertEquals(random & RANDOM_MAX, UlidLayout.random(ulid));
    });
  }

  @Test
  void aLaterStampSortsHigherRegardlessOfTheOtherBits() {
    forAll(any -> {
      long millis = any.longIn(0, 2);
      int counter = any.intIn(0, COUNTER_MAX - 1);
      boolean nextMillisecond = any.booleanValue();
      int instance = any.intIn(0, INSTANCE_MAX);
      int otherInstance = any.intIn(0, INSTANCE_MAX);
      long random = any.longValue();
      long otherRandom = any.longValue();

      Bits128 earlier = ulid(millis, counter, instance, random);
      Bits128 later =
          nextMillisecond
              ? ulid(millis + 1, 0, otherInstance, otherRandom)
              : ulid(millis, counter + 1, otherInstance, otherRandom);

      assertTrue(earlier.compareTo(later) < 0);
      assertTrue(text(earlier).compareTo(text(later)) < 0);
      assertTrue(Ulid.from(text(earlier)).compareTo(Ulid.from(text(later))) < 0);
    });
  }

  @Test
  void ulidCreatorReadsTheSameBitsAndTime() {
    forAll(any -> {
      long millis = any.longIn(0, MILLIS_MAX);
      int counter = any.intIn(0, COUNTER_MAX);
      int instance = any.intIn(0, INSTANCE_MAX);
      long random = any.longValue();

      Bits128 ulid = ulid(millis, counter, instance, random);
      Ulid reference = Ulid.from(text(ulid));

      assertEquals(ulid.most(), reference.getMostSignificantBits());
      assertEquals(ulid.least(), reference.getLeastSignificantBits());
      assertEquals(millis, reference.getTime());
      assertEquals(text(ulid), reference.toString());
    });
  }

  @Test
  void theFieldsOccupyTheDocumentedSymbols() {
    assertEquals("7ZZZZZZZZZ0000000000000000", text(ulid(MILLIS_MAX, 0, 0, 0)));
    assertEquals("0000000000ZZZZR00000000000", text(ulid(0, COUNTER_MAX, 0, 0)));
    assertEquals("000000000000007ZZZZZ000000", text(ulid(0, 0, INSTANCE_MAX, 0)));
    assertEquals("00000000000000000000ZZZZZZ", text(ulid(0, 0, 0, -1)));
  }

  @Test
  void aValueThatDoesNotFitItsFieldIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> UlidLayout.most(MILLIS_MAX + 1, 0));
    assertThrows(IllegalArgumentException.class, () -> UlidLayout.most(-1, 0));
    assertThrows(IllegalArgumentException.class, () -> UlidLayout.most(0, COUNTER_MAX + 1));
    assertThrows(IllegalArgumentException.class, () -> UlidLayout.least(-1, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> UlidLayout.least(0, INSTANCE_MAX + 1, 0));
  }
}

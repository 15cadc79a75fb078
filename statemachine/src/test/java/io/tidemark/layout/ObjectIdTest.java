package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;

class ObjectIdTest {

  private static final long SECONDS_MAX = 0xFFFF_FFFFL;
  private static final int INSTANCE_MAX = (1 << 28) - 1;
  private static final int MARK_MAX = (1 << 12) - 1;
  private static final int COUNTER_MAX = (1 << 24) - 1;

  private static String text(long seconds, int instance, int mark, int counter) {
    return ObjectIdText.format(
        ObjectIdLayout.most(seconds, instance, mark), ObjectIdLayout.least(mark, counter));
  }

  @Test
  void everyFieldRoundTripsInUpperAndLowerCase() {
    forAll(any -> {
      long seconds = any.longIn(0, SECONDS_MAX);
      int instance = any.intIn(0, INSTANCE_MAX);
      int mark = any.intIn(0, MARK_MAX);
      int counter = any.intIn(0, COUNTER_MAX);

      String text = text(seconds, instance, mark, counter);
      ObjectIdText.Parts id = ObjectIdText.parse(text).orElseThrow();

      assertEquals(Optional.of(id), ObjectIdText.parse(text.toUpperCase(Locale.ROOT)));
      assertEquals(seconds, ObjectIdLayout.seconds(id));
      assertEquals(instance, ObjectIdLayout.instance(id));
      assertEquals(mark, ObjectIdLayout.mark(id));
      assertEquals(counter, ObjectIdLayout.counter(id));
    });
  }

  @Test
  void theMongodbLibraryReadsTheSameTimeAndWritesTheSameText() {
    forAll(any -> {
      long seconds = any.longIn(0, SECONDS_MAX);
      int instance = any.intIn(0, INSTANCE_MAX);
      int mark = any.intIn(0, MARK_MAX);
      int counter = any.intIn(0, COUNTER_MAX);

      String text = text(seconds, instance, mark, counter);
      ObjectId reference = new ObjectId(text);

      assertEquals(Instant.ofEpochSecond(seconds), reference.getDate().toInstant());
      assertEquals(text, reference.toHexString());
      byte[] bytes = reference.toByteArray();
      assertEquals(counter, (bytes[9] & 0xFF) << 16 | (bytes[10] & 0xFF) << 8 | (bytes[11] & 0xFF));
    });
  }

  @Test
  void aLaterStampSortsHigherWithinOneProcess() {
    forAll(any -> {
      long seconds = any.longIn(0, SECONDS_MAX - 1);
      int counter = any.intIn(0, COUNTER_MAX - 1);
      int instance = any.intIn(0, INSTANCE_MAX);
      int mark = any.intIn(0, MARK_MAX);

      String earlier = text(seconds, instance, mark, counter);

      assertTrue(earlier.compareTo(text(seconds, instance, mark, counter + 1)) < 0);
      assertTrue(earlier.compareTo(text(seconds + 1, instance, mark, 0)) < 0);
    });
  }

  @Test
  void theFieldsOccupyTheDocumentedDigits() {
    assertEquals("ffffffff0000000000000000", text(SECONDS_MAX, 0, 0, 0));
    assertEquals("00000000fffffff000000000", text(0, INSTANCE_MAX, 0, 0));
    assertEquals("000000000000000fff000000", text(0, 0, MARK_MAX, 0));
    assertEquals("000000000000000000ffffff", text(0, 0, 0, COUNTER_MAX));
  }

  @Test
  void anythingBut24DigitsIsRefused() {
    for (String text :
        List.of("", "0".repeat(23), "0".repeat(25), "0".repeat(23) + "g", "+" + "0".repeat(23))) {
      assertEquals(Optional.empty(), ObjectIdText.parse(text), text);
    }
  }

  @Test
  void aValueThatDoesNotFitItsFieldIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> ObjectIdLayout.most(1L << 32, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> ObjectIdLayout.most(-1, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> ObjectIdLayout.most(0, 1 << 28, 0));
    assertThrows(IllegalArgumentException.class, () -> ObjectIdLayout.most(0, 0, 1 << 12));
    assertThrows(IllegalArgumentException.class, () -> ObjectIdLayout.least(1 << 12, 0));
    assertThrows(IllegalArgumentException.class, () -> ObjectIdLayout.least(0, 1 << 24));
    assertEquals(
        Instant.parse("2106-02-07T06:28:16Z"), Instant.ofEpochMilli(ObjectIdLayout.END_MILLIS));
  }
}

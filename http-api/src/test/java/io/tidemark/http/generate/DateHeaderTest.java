package io.tidemark.http.generate;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.handler.codec.DateFormatter;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import org.junit.jupiter.api.Test;

class DateHeaderTest {
  private static final long YEAR_9999_END = 253_402_300_799_999L;

  @Test
  void formatsTheDateAsInTheSpecification() {
    Instant example = Instant.parse("1994-11-06T08:49:37Z");

    assertEquals("Sun, 06 Nov 1994 08:49:37 GMT", dateAt(example.toEpochMilli()));
  }

  @Test
  @SuppressWarnings("JavaUtilDate") // The range that Netty's formatter supports.
  void matchesNettysDateFormatter() {
    forAll(any -> {
      long millis = any.longIn(0, YEAR_9999_END);
      assertEquals(DateFormatter.format(new Date(millis)), dateAt(millis));
    });
  }

  private static String dateAt(long millis) {
    return new DateHeader(InstantSource.fixed(Instant.ofEpochMilli(millis))).now().toString();
  }
}

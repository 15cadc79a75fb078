package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.NUMBER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Collections;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class CodecTest {

  private record Inner(long first, long second) {}

  private record Outer(Inner inner, long last) {}

  private static final Codec<Inner> INNER =
      Codec.inline(f -> new Inner(f.number(Inner::first), f.optional(NUMBER, Inner::second, 0L)));

  @Test
  void anInlineRecordSharesTheOptionalTailOfItsParent() {
    Codec<Outer> codec =
        Codec.array(
            f -> new Outer(f.field(INNER, Outer::inner), f.optional(NUMBER, Outer::last, 0L)));
    assertStored("8101", codec, new Outer(new Inner(1, 0), 0));
    assertStored("820102", codec, new Outer(new Inner(1, 2), 0));
    assertStored("83010003", codec, new Outer(new Inner(1, 0), 3));
  }

  @Test
  void fieldsThatWereAppendedTogetherAreWrittenTogether() {
    Codec<Inner> codec =
        Codec.array(f ->
            new Inner(
                f.optional(NUMBER, Inner::first, 0L), f.withPrevious(NUMBER, Inner::second, 0L)));
    assertStored("80", codec, new Inner(0, 0));
    assertStored("820100", codec, new Inner(1, 0));
    assertStored("820002", codec, new Inner(0, 2));
  }

  @Test
  void anArraySkipsFurtherItemsAndATupleRefusesThem() {
    byte[] longer = HexFormat.of().parseHex("83010203");
    assertEquals(new Inner(1, 2), INNER.inArray().decode("an array", longer));
    assertThrows(MalformedEncodingException.class, () -> INNER.inTuple().decode("a tuple", longer));
  }

  @Test
  void numbersHaveTheirShortestForm() {
    assertStored("17", NUMBER, 23L);
    assertStored("1818", NUMBER, 24L);
    assertStored("18ff", NUMBER, 255L);
    assertStored("190100", NUMBER, 256L);
    assertStored("19ffff", NUMBER, 65_535L);
    assertStored("1a00010000", NUMBER, 65_536L);
    assertStored("1affffffff", NUMBER, (1L << 32) - 1);
    assertStored("1b0000000100000000", NUMBER, 1L << 32);
    assertStored("37", NUMBER, -24L);
    assertStored("3b7fffffffffffffff", NUMBER, Long.MIN_VALUE);
  }

  @Test
  void aLongArrayMakesRoomForItsLength() {
    assertStored("97" + "07".repeat(23), NUMBER.list(), Collections.nCopies(23, 7L));
    assertStored("9818" + "07".repeat(24), NUMBER.list(), Collections.nCopies(24, 7L));
    assertStored(
        "9a00010000" + "07".repeat(65_536), NUMBER.list(), Collections.nCopies(65_536, 7L));
  }

  private static <T> void assertStored(String hex, Codec<T> codec, T value) {
    assertEquals(hex, HexFormat.of().formatHex(codec.encode(value)));
    assertEquals(value, codec.decode("a value", HexFormat.of().parseHex(hex)));
  }
}

package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class InstanceFieldTest {

  private static final int NUMBER_MAX = (1 << 28) - 1;

  private static InstanceField keyed(String hex) {
    return new InstanceField(HexFormat.of().parseHex(hex));
  }

  @Test
  void aFieldDecodesToItsIncarnationUnderEveryKey() {
    forAll(any -> {
      byte[] key = any.bytes(InstanceField.KEY_BYTES, InstanceField.KEY_BYTES);
      int incarnation = any.intIn(0, NUMBER_MAX);

      InstanceField field = new InstanceField(key);

      assertEquals(incarnation, field.decode(field.encode(incarnation)));
    });
  }

  @Test
  void aNumberIsTheFieldOfSomeIncarnationUnderEveryKey() {
    forAll(any -> {
      byte[] key = any.bytes(InstanceField.KEY_BYTES, InstanceField.KEY_BYTES);
      int number = any.intIn(0, NUMBER_MAX);

      InstanceField field = new InstanceField(key);

      assertEquals(number, field.encode(field.decode(number)));
    });
  }

  @Test
  void theFirstFourMillionIncarnationsShareNoField() {
    InstanceField field = keyed("00112233445566778899aabbccddeeff");
    BitSet fields = new BitSet(NUMBER_MAX + 1);
    int incarnations = 1 << 22;
    for (int incarnation = 0; incarnation < incarnations; incarnation++) {
      int encoded = field.encode(incarnation);
      assertTrue(encoded >= 0 && encoded <= NUMBER_MAX);
      fields.set(encoded);
    }

    assertEquals(incarnations, fields.cardinality());
  }

  @Test
  void twoClustersNumberTheirFirstIncarnationsDifferently() {
    InstanceField one = keyed("00000000000000000000000000000000");
    // The keys differ by one bit, in either half.
    InstanceField two = keyed("00000000000000010000000000000000");
    InstanceField three = keyed("00000000000000000000000000000001");
    int equal = 0;
    for (int incarnation = 0; incarnation < 1_000; incarnation++) {
      if (one.encode(incarnation) == two.encode(incarnation)
          || one.encode(incarnation) == three.encode(incarnation)
          || two.encode(incarnation) == three.encode(incarnation)) {
        equal++;
      }
    }

    assertEquals(0, equal);
  }

  @Test
  void neighboursDifferInAboutHalfOfTheirBits() {
    InstanceField field = keyed("00112233445566778899aabbccddeeff");
    long flipped = 0;
    int pairs = 100_000;
    for (int incarnation = 0; incarnation < pairs; incarnation++) {
      flipped += Integer.bitCount(field.encode(incarnation) ^ field.encode(incarnation ^ 1));
    }
    double meanFlipped = (double) flipped / pairs;

    assertEquals(14.0, meanFlipped, 0.1);
  }

  /**
   * The IDs of running clusters depend on this permutation: another one could repeat an older
   * field. The expected values come from a second implementation, in Python.
   */
  @Test
  void thePermutationIsFrozen() {
    InstanceField zero = keyed("00000000000000000000000000000000");
    InstanceField counting = keyed("00112233445566778899aabbccddeeff");

    assertEquals(8_689_880, zero.encode(0));
    assertEquals(182_967_438, zero.encode(1));
    assertEquals(259_208_580, zero.encode(NUMBER_MAX));
    assertEquals(79_889_512, counting.encode(0));
    assertEquals(106_090_944, counting.encode(1));
    assertEquals(197_270_993, counting.encode(NUMBER_MAX));
  }

  @Test
  void incarnationsOutOfRangeAndKeysOfTheWrongLengthAreRefused() {
    InstanceField field = keyed("00112233445566778899aabbccddeeff");

    assertThrows(IllegalArgumentException.class, () -> field.encode(NUMBER_MAX + 1L));
    assertThrows(IllegalArgumentException.class, () -> field.encode(-1));
    assertThrows(IllegalArgumentException.class, () -> field.encode(1L << 32));
    assertThrows(IllegalArgumentException.class, () -> field.decode(NUMBER_MAX + 1));
    assertThrows(IllegalArgumentException.class, () -> field.decode(-1));
    assertThrows(IllegalArgumentException.class, () -> new InstanceField(new byte[15]));
    assertThrows(IllegalArgumentException.class, () -> new InstanceField(new byte[17]));
  }

  @Test
  void theMarkOfAClusterMatchesKnownVectors() {
    assertEquals(2111, keyed("00000000000000000000000000000000").mark());
    assertEquals(2281, keyed("00112233445566778899aabbccddeeff").mark());
  }
}

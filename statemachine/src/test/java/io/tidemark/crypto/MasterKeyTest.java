package io.tidemark.crypto;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.encryption.WrappedKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MasterKeyTest {
  private static final byte[] MESSAGE = {1, 2, 3};

  private final MasterKey master = MasterKey.generate();
  private final MasterKey other = MasterKey.generate();
  private final MasterKeys both = () -> List.of(other, master);
  private final DataKey key = DataKey.generate(master);

  @Test
  void anUnwrappedKeyDecryptsAndHashesLikeTheOriginal() {
    DataKey unwrapped = both.unwrap(WrappedKey.of(key.wrapped().toBytes()));
    assertArrayEquals(
        MESSAGE, EncryptedEntry.decrypt(EncryptedEntry.encrypt(MESSAGE, key), unwrapped));
    assertArrayEquals(key.keyedHash(1, MESSAGE, 3), unwrapped.keyedHash(1, MESSAGE, 3));
    assertFalse(Arrays.equals(key.keyedHash(1, MESSAGE, 3), key.keyedHash(2, MESSAGE, 3)));
  }

  @Test
  void aRewrappedKeyNeedsOnlyTheNewMasterKey() {
    MasterKeys onlyOther = () -> List.of(other);
    DataKey rewrapped = onlyOther.unwrap(key.wrappedBy(other).wrapped());
    assertEquals(key.id(), rewrapped.id());
    assertArrayEquals(
        MESSAGE, rewrapped.rows().decrypt(key.rows().encrypt(MESSAGE, MESSAGE), MESSAGE));

    String missing =
        assertThrows(MissingKeyException.class, () -> onlyOther.unwrap(key.wrapped())).toString();
    assertTrue(missing.contains(master.id()), missing);
    assertFalse(missing.contains(other.reveal()), missing);
  }

  @Test
  void anotherMasterKeyOrAnyFlippedByteFailsTheUnwrapping() {
    assertThrows(DecryptionException.class, () -> other.unwrap(key.wrapped()));
    for (int i = 0; i < WrappedKey.BYTES; i++) {
      byte[] flipped = key.wrapped().toBytes();
      flipped[i] ^= 1;
      Class<? extends RuntimeException> expected =
          i < WrappedKey.ID_BYTES ? MissingKeyException.class : DecryptionException.class;
      assertThrows(expected, () -> both.unwrap(WrappedKey.of(flipped)));
    }
  }

  @Test
  void theIdDependsOnlyOnTheKeyWhichIsNeverPrinted() {
    assertEquals(master.id(), MasterKey.of(HexFormat.of().parseHex(master.reveal())).id());
    assertNotEquals(master.id(), other.id());
    assertFalse(master.toString().contains(master.reveal()));
    assertThrows(IllegalArgumentException.class, () -> MasterKey.of(new byte[16]));
  }
}

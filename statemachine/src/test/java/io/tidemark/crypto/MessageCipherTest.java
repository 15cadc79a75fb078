package io.tidemark.crypto;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MessageCipherTest {
  private static final byte[] KEY = new byte[32];
  private static final byte[] MESSAGE = "order-17".getBytes(StandardCharsets.UTF_8);
  private static final byte[] CONTEXT = {1, 2};

  private final MessageCipher cipher = new MessageCipher(KEY, "test");

  @Test
  void messagesOfAnyLengthAreDecrypted() {
    for (int length : new int[] {0, 1, 16, 17, 70_000}) {
      byte[] message = RandomBytes.next(length);
      byte[] ciphertext = cipher.encrypt(message, CONTEXT);
      assertEquals(length + MessageCipher.OVERHEAD_BYTES, ciphertext.length);
      assertArrayEquals(message, cipher.decrypt(ciphertext, CONTEXT));
    }
  }

  @Test
  void everyFlippedByteAndEveryOtherLengthFails() {
    byte[] ciphertext = cipher.encrypt(MESSAGE, CONTEXT);
    for (int i = 0; i < ciphertext.length; i++) {
      byte[] flipped = ciphertext.clone();
      flipped[i] ^= 1;
      assertFails(cipher, flipped, CONTEXT);
      assertFails(cipher, Arrays.copyOf(ciphertext, i), CONTEXT);
    }
    assertFails(cipher, Arrays.copyOf(ciphertext, ciphertext.length + 1), CONTEXT);
    assertArrayEquals(MESSAGE, cipher.decrypt(ciphertext, CONTEXT));
  }

  @Test
  void anotherContextPurposeOrKeyFails() {
    byte[] ciphertext = cipher.encrypt(MESSAGE, CONTEXT);
    assertFails(cipher, ciphertext, new byte[] {1, 3});
    assertFails(cipher, ciphertext, new byte[0]);
    assertFails(new MessageCipher(KEY, "other"), ciphertext, CONTEXT);
    assertFails(new MessageCipher(RandomBytes.next(32), "test"), ciphertext, CONTEXT);
  }

  @Test
  void subkeysChangeNoncesDifferAndAllMessagesStayReadable() {
    MessageCipher changing = new MessageCipher(KEY, "test", 10);
    Map<Integer, Integer> messagesBySubkey = new HashMap<>();
    Set<ByteBuffer> nonces = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      byte[] ciphertext = changing.encrypt(MESSAGE, CONTEXT);
      messagesBySubkey.merge(ByteBuffer.wrap(ciphertext).getInt(), 1, Integer::sum);
      assertTrue(nonces.add(ByteBuffer.wrap(ciphertext, 4, 12)));
      assertArrayEquals(MESSAGE, cipher.decrypt(ciphertext, CONTEXT));
    }
    assertEquals(10, Collections.max(messagesBySubkey.values()));
  }

  private static void assertFails(MessageCipher cipher, byte[] ciphertext, byte[] context) {
    assertThrows(DecryptionException.class, () -> cipher.decrypt(ciphertext, context));
  }
}

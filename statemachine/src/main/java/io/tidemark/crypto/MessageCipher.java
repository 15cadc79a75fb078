package io.tidemark.crypto;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts log entries or values with AES-256-GCM. A ciphertext is a subkey's number (4 bytes), a
 * nonce (12), the encrypted bytes, and the tag (16).
 *
 * <p>Nonces are random, so nothing repeats after a restart or in a copy of the disk. GCM then
 * allows 2^32 messages per key, which a busy cluster exceeds in days. So messages are encrypted
 * with subkeys that HKDF derives from a random number, and a new number is chosen after 2^22
 * messages. A number would have to come up a thousand times to reach the limit.
 *
 * <p>Thread-safe.
 */
public final class MessageCipher {
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final int PREFIX_BYTES = Integer.BYTES + NONCE_BYTES;

  /** How much longer a ciphertext is than its plaintext. */
  public static final int OVERHEAD_BYTES = PREFIX_BYTES + TAG_BYTES;

  private static final long MESSAGES_PER_SUBKEY = 1 << 22;
  private static final int CACHED_SUBKEYS_MAX = 4_096;

  private final byte[] key;
  private final String purpose;
  private final long messagesPerSubkey;
  private final Map<Integer, Subkey> subkeys = new ConcurrentHashMap<>();
  private final AtomicLong messages = new AtomicLong();
  private volatile int current = randomNumber();

  /** Keeps its idle ciphers, because they hold the expanded key. */
  private record Subkey(SecretKeySpec key, Queue<Cipher> idle) {}

  MessageCipher(byte[] key, String purpose) {
    this(key, purpose, MESSAGES_PER_SUBKEY);
  }

  MessageCipher(byte[] key, String purpose, long messagesPerSubkey) {
    this.key = key;
    this.purpose = purpose;
    this.messagesPerSubkey = messagesPerSubkey;
  }

  /**
   * Encrypts a message.
   *
   * @param context says where the ciphertext belongs; decryption needs the same
   */
  public byte[] encrypt(byte[] plaintext, byte[] context) {
    if (messages.incrementAndGet() % messagesPerSubkey == 0) {
      current = randomNumber();
    }
    byte[] out = new byte[plaintext.length + OVERHEAD_BYTES];
    ByteBuffer.wrap(out).putInt(current).put(RandomBytes.next(NONCE_BYTES));
    try {
      Subkey subkey = subkeyOf(out);
      Cipher cipher = begin(Cipher.ENCRYPT_MODE, subkey, out, context);
      cipher.doFinal(plaintext, 0, plaintext.length, out, PREFIX_BYTES);
      subkey.idle().add(cipher);
      return out;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has AES-GCM", e);
    }
  }

  /**
   * Decrypts a message.
   *
   * @throws DecryptionException unless it was encrypted with this key and context
   */
  public byte[] decrypt(byte[] ciphertext, byte[] context) {
    if (ciphertext.length < OVERHEAD_BYTES) {
      throw new DecryptionException("its ciphertext is too short", null);
    }
    try {
      Subkey subkey = subkeyOf(ciphertext);
      Cipher cipher = begin(Cipher.DECRYPT_MODE, subkey, ciphertext, context);
      byte[] plaintext = cipher.doFinal(ciphertext, PREFIX_BYTES, ciphertext.length - PREFIX_BYTES);
      subkey.idle().add(cipher);
      return plaintext;
    } catch (GeneralSecurityException e) {
      throw new DecryptionException("its ciphertext was modified", e);
    }
  }

  private static Cipher begin(int mode, Subkey subkey, byte[] ciphertext, byte[] context)
      throws GeneralSecurityException {
    Cipher cipher = subkey.idle().poll();
    if (cipher == null) {
      cipher = Cipher.getInstance("AES/GCM/NoPadding");
    }
    cipher.init(
        mode,
        subkey.key(),
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, ciphertext, Integer.BYTES, NONCE_BYTES));
    cipher.updateAAD(context);
    return cipher;
  }

  private Subkey subkeyOf(byte[] ciphertext) {
    int number = ByteBuffer.wrap(ciphertext).getInt();
    Subkey subkey = subkeys.get(number);
    if (subkey == null) {
      byte[] derived =
          Hkdf.derive(key, purpose, Arrays.copyOf(ciphertext, Integer.BYTES), Hkdf.KEY_BYTES);
      subkey = new Subkey(new SecretKeySpec(derived, "AES"), new ConcurrentLinkedQueue<>());
      if (subkeys.size() >= CACHED_SUBKEYS_MAX) {
        subkeys.clear();
      }
      subkeys.put(number, subkey);
    }
    return subkey;
  }

  private static int randomNumber() {
    return ByteBuffer.wrap(RandomBytes.next(Integer.BYTES)).getInt();
  }
}

package io.tidemark.snapshot.encrypted;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.crypto.Chunks;
import io.tidemark.crypto.Hkdf;
import io.tidemark.crypto.MasterKey;
import io.tidemark.snapshot.BrokenSnapshotException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EncryptedBackupTest {

  private static final int CHUNK = Chunks.PLAIN_BYTES;
  private static final String HEX = "5e".repeat(32);

  @TempDir private Path directory;
  private Path file;
  private BackupKey key;

  @BeforeEach
  void makeKey() throws IOException {
    file = directory.resolve("backup");
    key = key("backup.key", HEX + "\n");
  }

  private BackupKey key(String name, String text) throws IOException {
    return BackupKey.read(Files.writeString(directory.resolve(name), text));
  }

  private static byte[] plain(int length) {
    byte[] plain = new byte[length];
    new Random(length).nextBytes(plain);
    return plain;
  }

  private void encrypt(byte[] plain, BackupKey to) throws IOException {
    try (OutputStream out = EncryptedBackup.to(to).over(file, Files.newOutputStream(file))) {
      out.write(plain, 0, plain.length / 3);
      out.write(plain, plain.length / 3, plain.length - plain.length / 3);
    }
  }

  private byte[] decrypt(BackupKey with) throws IOException {
    try (InputStream in = new EncryptedBackup(file, with).open()) {
      return in.readAllBytes();
    }
  }

  private String refusal(BackupKey with) {
    return assertThrows(BrokenSnapshotException.class, () -> decrypt(with)).found();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK, 3 * CHUNK + 77})
  void anEncryptedBackupRoundTrips(int length) throws IOException {
    byte[] plain = plain(length);
    encrypt(plain, key);
    assertArrayEquals(plain, decrypt(key));
    assertEquals(length, new EncryptedBackup(file, key).sizeBytes());
    assertEquals(Files.size(file), EncryptedBackup.fileBytes(length));
    assertTrue(EncryptedBackup.isEncrypted(file));
    assertEquals(Optional.empty(), EncryptedBackup.claimedMasterKey(file));
  }

  @Test
  void aBackupUnderAMasterKeyNamesItAndOpensWithTheSameDigitsInAKeyFile() throws IOException {
    MasterKey master = MasterKey.generate();
    encrypt(plain(100), BackupKey.of(master));

    assertEquals(Optional.of(master.id()), EncryptedBackup.claimedMasterKey(file));
    Path digits = Files.writeString(directory.resolve("master.key"), master.reveal());
    assertArrayEquals(plain(100), decrypt(BackupKey.read(digits)));
  }

  @Test
  void aTruncatedFileIsAlwaysDetected() throws IOException {
    encrypt(plain(3 * CHUNK), key);
    byte[] whole = Files.readAllBytes(file);
    int chunk = Chunks.SEALED_BYTES;
    for (int left :
        new int[] {
          whole.length - 1,
          BackupHeader.BYTES + 2 * chunk,
          BackupHeader.BYTES + chunk,
          BackupHeader.BYTES + 7,
          BackupHeader.BYTES,
          BackupHeader.BYTES - 1
        }) {
      Files.write(file, Arrays.copyOf(whole, left));
      String found = refusal(key);
      assertTrue(found.contains("cut off") || left == whole.length - 1, left + ": " + found);
    }
  }

  @Test
  void changedBytesAndReorderedChunksAreDetected() throws IOException {
    encrypt(plain(2 * CHUNK + 5), key);
    byte[] whole = Files.readAllBytes(file);
    for (int at = 8; at < whole.length; at += at < BackupHeader.BYTES ? 1 : 9_973) {
      byte[] changed = whole.clone();
      changed[at] ^= 1;
      Files.write(file, changed);
      refusal(key);
    }
    byte[] swapped = whole.clone();
    int first = BackupHeader.BYTES;
    int second = first + Chunks.SEALED_BYTES;
    System.arraycopy(whole, first, swapped, second, Chunks.SEALED_BYTES);
    System.arraycopy(whole, second, swapped, first, Chunks.SEALED_BYTES);
    Files.write(file, swapped);
    assertEquals("is torn or was changed", refusal(key));
  }

  @Test
  void theErrorForAWrongKeyNamesBothKeys() throws IOException {
    encrypt(plain(10), key);
    String found = refusal(key("other.key", "5f".repeat(32)));
    assertTrue(
        found.matches("is encrypted with key [0-9a-f]{16}, .*other.key holds key .*"), found);
    assertTrue(refusal(key("words", "correct horse battery")).contains("holds a passphrase"));
  }

  @Test
  void aPassphraseIsCheckedWithTheIterationsInTheHeader() throws Exception {
    String words = "correct horse battery staple";
    int iterations = 10;
    byte[] salt = plain(BackupHeader.SALT_BYTES);
    byte[] derived =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
            .generateSecret(new PBEKeySpec(words.toCharArray(), salt, iterations, 256))
            .getEncoded();
    BackupHeader header = new BackupHeader(iterations, salt, Hkdf.idOf(derived));
    assertEquals(
        key("words", words).contentKey(file, header),
        key("line", words + "\r\n").contentKey(file, header));

    Files.write(file, header.bytes());
    assertTrue(refusal(key("others", "correct horse battery")).contains("another passphrase"));
    assertTrue(refusal(key).contains("holds a key"));
  }

  @Test
  @Tag("slow")
  void aPassphraseWorksAsAKey() throws IOException {
    BackupKey words = key("words", "correct horse battery staple\r\n");
    encrypt(plain(100), words);
    assertArrayEquals(plain(100), decrypt(words));
    assertTrue(refusal(key("others", "correct horse battery")).contains("another passphrase"));
    assertTrue(refusal(key).contains("holds a key"));
  }

  @Test
  void anInvalidKeyFileIsRefused() throws IOException {
    assertThrows(IllegalArgumentException.class, () -> key("short", "secret\n"));
    assertThrows(
        IllegalArgumentException.class, () -> BackupKey.read(directory.resolve("missing")));
    assertFalse(EncryptedBackup.isEncrypted(Files.write(file, plain(100))));
    assertTrue(refusal(key).contains("not an encrypted Tidemark backup"));
  }
}

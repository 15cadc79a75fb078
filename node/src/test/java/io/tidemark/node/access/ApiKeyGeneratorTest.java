package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.core.value.ClusterSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generation of API keys and of proofs of disk access. */
final class ApiKeyGeneratorTest {
  private static final ClusterSecret OURS = new ClusterSecret("5e".repeat(ClusterSecret.BYTES));
  private static final ClusterSecret THEIRS = new ClusterSecret("7a".repeat(ClusterSecret.BYTES));

  private final SecureRandom random = new SecureRandom();

  @Test
  void aDerivedSecretDependsOnEveryInput() {
    ApiKeyGenerator ours = new ApiKeyGenerator(OURS, random);
    ApiKeyText caller = ours.generate();
    ApiKeyText other = ours.generate();
    ApiKeyText derived = ours.derive(caller, "once", other.id(), null);

    assertEquals(derived, ours.derive(caller, "once", other.id(), null));
    for (ApiKeyText different :
        List.of(
            new ApiKeyGenerator(THEIRS, random).derive(caller, "once", other.id(), null),
            ours.derive(ApiKeyGenerator.secretFor(caller.id(), random), "once", other.id(), null),
            ours.derive(caller, "twice", other.id(), null),
            ours.derive(caller, "once", caller.id(), null),
            ours.derive(caller, "once", other.id(), other.hash()))) {
      assertNotEquals(derived.secret(), different.secret());
    }
  }

  @Test
  void onlyTheClusterThatGeneratedAKeyIdRecognizesIt() {
    AccessKeyIds ours = new AccessKeyIds(OURS);
    AccessKeyIds theirs = new AccessKeyIds(THEIRS);
    int mistaken = 0;
    Set<AccessKeyId> generated = new HashSet<>();
    for (int i = 0; i < 2_000; i++) {
      AccessKeyId id = new ApiKeyGenerator(OURS, random).generate().id();
      generated.add(id);
      assertTrue(ours.isOwn(id), id::value);
      mistaken += theirs.isOwn(id) ? 1 : 0;
    }
    assertEquals(2_000, generated.size());
    assertTrue(mistaken <= 1, () -> "foreign ids pass");
  }

  @Test
  void aKeyCanBeParsedAndKeepsItsIdWhenRotated() {
    ApiKeyText key = new ApiKeyGenerator(OURS, random).generate();
    assertEquals(Optional.of(key), ApiKeyText.parse(key.reveal()));
    ApiKeyText next = ApiKeyGenerator.secretFor(key.id(), random);
    assertEquals(key.id(), next.id());
    assertNotEquals(key.secret(), next.secret());
  }

  @Test
  void aDiskProofIsSingleUseAndReadableOnlyByItsOwner(@TempDir Path directory) throws IOException {
    DiskProof proof = DiskProof.in(directory, random);
    String first = Files.readString(proof.file());
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(proof.file())));
    assertFalse(proof.take(""));
    assertFalse(proof.take(first.substring(1)));
    assertTrue(proof.take(first));
    assertFalse(proof.take(first));
    String second = Files.readString(proof.file());
    DiskProof restarted = DiskProof.in(directory, random);
    assertFalse(restarted.take(second));
    assertTrue(restarted.take(Files.readString(restarted.file()).strip()));
  }
}

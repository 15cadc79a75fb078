package io.tidemark.core.access;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.access.SecretHash;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TokenRulesTest {

  private static final AccessKeyId FIRST = new AccessKeyId("1000000000000000");
  private static final AccessKeyId SECOND = new AccessKeyId("2000000000000000");

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");

  private static Command register(AccessKeyId id, String key) {
    return new TokenCommand.RegisterSigningKey(id, key);
  }

  private List<AccessKeyId> known() {
    return cluster.store.read(view -> {
      List<AccessKeyId> ids = new ArrayList<>();
      view.table(SigningKeyRecord.TABLE).scanAll((id, key) -> ids.add(id));
      return ids;
    });
  }

  @Test
  void registeringASigningKeyIsIdempotent() {
    Outcome first = n1.propose(register(FIRST, "a"));
    assertInstanceOf(TokenOutcome.SigningKeyRegistered.class, first);
    assertEquals(first, n1.propose(register(FIRST, "a")));
    assertRejected(RejectionReason.BAD_COMMAND, n1.propose(register(FIRST, "b")));
    assertRejected(RejectionReason.BAD_COMMAND, n1.propose(register(SECOND, "b".repeat(1_025))));
    assertEquals(List.of(FIRST), known());
  }

  @Test
  void aSigningKeyIsDeletedOnceAllItsTokensHaveExpired() {
    n1.propose(register(FIRST, "a"));
    cluster.passMillis(SigningKeyRecord.LIFE_MILLIS - 1);
    n1.propose(register(SECOND, "b"));
    assertEquals(List.of(FIRST, SECOND), known());
    cluster.passMillis(120_000);
    n1.propose(register(new AccessKeyId("3000000000000000"), "c"));
    assertEquals(List.of(SECOND, new AccessKeyId("3000000000000000")), known());
  }

  private static final TokenIssuerName CORP = new TokenIssuerName("corp");
  private static final AccessKeyId ROOT = new AccessKeyId("4000000000000000");

  private Outcome by(Principal principal, Command command) {
    return cluster
        .apply(
            new Envelope(
                n1.node(),
                n1.incarnation(),
                cluster.nowMillis(),
                cluster.nextNonce(),
                TenantId.DEFAULT,
                principal.text(),
                "r-1",
                command.featureLevel(),
                command))
        .outcome();
  }

  private static Command put(String algorithm, Grants grants, List<String> keys) {
    return new TokenCommand.PutTokenIssuer(
        CORP,
        new TokenIssuer("i", "a", List.of(algorithm), List.of(), "", grants, RequiredClaims.NONE),
        keys,
        false,
        false);
  }

  @Test
  void aChangeKeepsTheSubjectsThatAreStoredWhenItIsDecided() {
    by(Principal.ofDisk("n1"), new AccessCommand.ResetRootKey(ROOT, SecretHash.of("s")));
    Principal root = Principal.of(ROOT);
    Grants reader = new Grants(List.of(new Grant(Role.READER)));
    TokenIssuer open =
        new TokenIssuer(
            "i", "account", List.of("ES256"), List.of(), "", reader, RequiredClaims.NONE);
    Command keep = new TokenCommand.PutTokenIssuer(CORP, open, List.of("k"), false, true);
    assertRejected(RejectionReason.BAD_COMMAND, by(root, keep));

    TokenIssuer limited = open.withSubjects(List.of("ann"));
    by(root, new TokenCommand.PutTokenIssuer(CORP, limited, List.of("k"), false, false));

    var stored = assertInstanceOf(TokenOutcome.TokenIssuerStored.class, by(root, keep));
    assertEquals(limited, stored.tokenIssuer().trusted());
  }

  @Test
  void onlyARootKeyCanTrustAnIssuerAndNeverWithRootAccess() {
    Grants reader = new Grants(List.of(new Grant(Role.READER)));
    List<String> keys = List.of("k");
    by(Principal.ofDisk("n1"), new AccessCommand.ResetRootKey(ROOT, SecretHash.of("s")));
    Principal root = Principal.of(ROOT);
    assertRejected(
        RejectionReason.NOT_ALLOWED, by(Principal.ANONYMOUS, put("ES256", reader, keys)));
    assertRejected(RejectionReason.BAD_COMMAND, by(root, put("HS256", reader, keys)));
    assertRejected(RejectionReason.BAD_COMMAND, by(root, put("none", reader, keys)));
    assertRejected(RejectionReason.BAD_COMMAND, by(root, put("ES256", Grants.ROOT, keys)));
    assertRejected(RejectionReason.BAD_COMMAND, by(root, put("ES256", reader, List.of())));
    assertRejected(
        RejectionReason.BAD_COMMAND,
        by(root, put("ES256", reader, Collections.nCopies(TokenIssuerRecord.KEYS_MAX + 1, "k"))));
    assertInstanceOf(TokenOutcome.TokenIssuerStored.class, by(root, put("ES256", reader, keys)));
    assertRejected(
        RejectionReason.NOT_ALLOWED,
        by(Principal.ANONYMOUS, new TokenCommand.DeleteTokenIssuer(CORP)));
  }

  @Test
  void oneOfSeveralConcurrentKeyFetchesWins() {
    by(Principal.ofDisk("n1"), new AccessCommand.ResetRootKey(ROOT, SecretHash.of("s")));
    assertStored(trust("corp", "a"));
    Command renew = new TokenCommand.RenewTokenIssuerKeys(CORP, 1, List.of("new"));
    assertStored(n1.propose(renew));
    assertRejected(RejectionReason.STALE_GENERATION, n1.propose(renew));
  }

  @Test
  void level9RenewsKeysAtMostOnceAMinute() {
    cluster.changeFeatureLevel(9);
    by(Principal.ofDisk("n1"), new AccessCommand.ResetRootKey(ROOT, SecretHash.of("s")));
    by(
        Principal.of(ROOT),
        put("ES256", new Grants(List.of(new Grant(Role.READER))), List.of("old")));
    Command first = new TokenCommand.RenewTokenIssuerKeys(CORP, 1, List.of("new"));
    assertRejected(RejectionReason.STALE_GENERATION, n1.propose(first));
    cluster.passMillis(TokenIssuerRecord.KEYS_PAUSE_MILLIS);
    assertInstanceOf(TokenOutcome.TokenIssuerStored.class, n1.propose(first));
    cluster.passMillis(TokenIssuerRecord.KEYS_PAUSE_MILLIS);
    assertRejected(RejectionReason.STALE_GENERATION, n1.propose(first));
    assertRejected(
        RejectionReason.TOKEN_ISSUER_NOT_FOUND,
        n1.propose(
            new TokenCommand.RenewTokenIssuerKeys(new TokenIssuerName("x"), 1, List.of("new"))));
  }

  private static final Grants READER = new Grants(List.of(new Grant(Role.READER)));

  private Outcome trust(String name, String audience, String... subjects) {
    TokenIssuer trusted =
        new TokenIssuer(
            "i", audience, List.of("ES256"), List.of(subjects), "", READER, RequiredClaims.NONE);
    return by(
        Principal.of(ROOT),
        new TokenCommand.PutTokenIssuer(
            new TokenIssuerName(name), trusted, List.of("k"), false, false));
  }

  private static void assertStored(Outcome outcome) {
    assertInstanceOf(TokenOutcome.TokenIssuerStored.class, outcome);
  }

  @Test
  void entriesForOneIssuerAndAudienceShareNoSubject() {
    by(Principal.ofDisk("n1"), new AccessCommand.ResetRootKey(ROOT, SecretHash.of("s")));
    assertStored(trust("first", "a", "repo:acme/*", "ann"));
    for (String subject : List.of("*", "repo:*", "repo:acme/", "repo:acme/x*", "ann", "ann*")) {
      assertRejected(RejectionReason.BAD_COMMAND, trust("second", "a", "bob", subject));
    }
    assertRejected(RejectionReason.BAD_COMMAND, trust("second", "a"));
    assertStored(trust("second", "a", "repo:acme", "repo:beta/*", "anna*", "an"));
    assertStored(trust("third", "another audience"));
    assertStored(trust("first", "a", "repo:acme/shop"));
  }

  @Test
  void level5AcceptsOverlapsAndNoMoreThan16Keys() {
    by(Principal.ofDisk("n1"), new AccessCommand.ResetRootKey(ROOT, SecretHash.of("s")));
    Command put = put("ES256", READER, Collections.nCopies(TokenIssuerRecord.KEYS_MAX, "k"));
    Command renew = new TokenCommand.RenewTokenIssuerKeys(CORP, 1, Collections.nCopies(17, "k"));
    assertStored(by(Principal.of(ROOT), put));
    cluster.changeFeatureLevel(5);
    assertRejected(RejectionReason.UNKNOWN_FEATURE, by(Principal.of(ROOT), put));
    assertRejected(RejectionReason.UNKNOWN_FEATURE, n1.propose(renew));
    assertStored(by(Principal.of(ROOT), put("ES256", READER, Collections.nCopies(16, "k"))));
    assertStored(trust("second", "a"));
  }
}

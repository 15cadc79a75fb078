package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grants;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A key that rotates itself survives a lost response, and its old secret can't take it back. */
final class OwnRotationTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir private Path directory;
  private TokenCluster cluster;
  private AccessControlService access;
  private ApiKeyText old;

  @BeforeEach
  void start() throws IOException {
    startAt(FeatureLevel.LATEST);
  }

  private void startAt(int level) throws IOException {
    cluster = new TokenCluster(TestingNode.atLevel(level));
    access = cluster.access(directory);
    old = cluster.root;
  }

  @Test
  void theOldSecretRepeatsTheRotationUntilANewOneIsUsed() {
    ApiKeyText lost = rotate(cluster.by(old), Duration.ZERO);
    cluster.passMillis(Duration.ofDays(3).toMillis());
    ApiKeyText lostAgain = rotate(cluster.by(old), HOUR);
    ApiKeyText received = rotate(cluster.by(old), Duration.ZERO);

    assertFalse(works(lost));
    assertFalse(works(lostAgain));
    assertTrue(works(old));
    assertTrue(works(received));
    assertFalse(works(old));
  }

  @Test
  void afterTheNewSecretIsUsedTheOldOneKeepsOnlyItsOverlap() {
    ApiKeyText next = rotate(cluster.by(old), HOUR);
    assertTrue(works(next));

    assertTrue(works(old));
    assertEquals(Problem.Code.NOT_ALLOWED, codeOf(() -> rotate(cluster.by(old), HOUR)));
    cluster.passMillis(HOUR.toMillis());
    assertFalse(works(old));
    assertTrue(works(next));
  }

  @Test
  void theLogRefusesAnOldSecretThatANodeStillTakesForCurrent() {
    RequestContext stale = cluster.by(old);
    ApiKeyText next = rotate(stale, Duration.ZERO);
    assertTrue(works(next));

    assertEquals(Problem.Code.NOT_ALLOWED, codeOf(() -> rotate(stale, Duration.ZERO)));
    assertTrue(works(next));
  }

  @Test
  void theNewSecretDoesNotWorkBeforeItsUseIsRecorded() {
    ApiKeyText next = rotate(cluster.by(old), Duration.ZERO);
    Authorizer cutOff =
        cluster.authorizer(_ -> {
          throw ProblemException.unknown(Problem.Code.NO_QUORUM, "no majority", true);
        });

    Problem problem =
        problemOf(() -> cutOff.authenticate(TokenCluster.present(next.reveal())).orThrow());
    assertEquals(Problem.Code.NO_QUORUM, problem.code());
    assertNotEquals(Problem.Effect.UNKNOWN, problem.effect());
    assertTrue(works(old));

    assertTrue(works(next));
    assertTrue(works(next));
    assertEquals(1, cluster.node.log.submitted(AccessCommand.ConfirmSecret.class).size());
  }

  @Test
  void meanwhileTheOldSecretManagesNothingElseAndItsTokensRotateNothing() {
    ApiKeyText other = cluster.key(0);
    String token = cluster.service.create(TokenCluster.present(old.reveal()), HOUR).text();
    rotate(cluster.by(old), Duration.ZERO);

    RequestContext byToken = new RequestContext(TokenCluster.caller(cluster.authorizer, token), "");
    for (Executable change :
        List.<Executable>of(
            () -> rotate(byToken, HOUR),
            () -> createRoot(null),
            () -> access.rotateKey(cluster.by(old), other.id(), HOUR, null),
            () -> access.revokeKey(cluster.by(old), other.id()))) {
      assertEquals(Problem.Code.NOT_ALLOWED, codeOf(change));
    }
  }

  @Test
  void anotherKeysRotationEndsBothSecretsAtOnce() {
    ApiKeyText rescuer = createRoot(null);
    ApiKeyText unused = rotate(cluster.by(old), Duration.ZERO);
    ApiKeyText next = rotate(cluster.by(rescuer), Duration.ZERO);

    assertFalse(works(old));
    assertFalse(works(unused));
    assertTrue(works(next));
  }

  @Test
  void belowTheFeatureLevelWhatCannotBeKeptSafeIsRefused() throws IOException {
    startAt(FeatureLevel.CONFIRMED_SECRETS - 1);
    assertEquals(Problem.Code.LAST_ROOT_KEY, codeOf(() -> rotate(cluster.by(old), Duration.ZERO)));
    assertEquals(Problem.Code.UNKNOWN_FEATURE, codeOf(() -> createRoot("once")));

    createRoot(null);
    ApiKeyText next = rotate(cluster.by(old), Duration.ZERO);
    assertFalse(works(old));
    assertTrue(works(next));
  }

  private ApiKeyText createRoot(@Nullable String idempotencyKey) {
    return access
        .createKey(cluster.by(old), "", Grants.ROOT, List.of(), 0, Optional.empty(), idempotencyKey)
        .key();
  }

  private ApiKeyText rotate(RequestContext context, Duration overlap) {
    return access.rotateKey(context, old.id(), overlap, null).key();
  }

  private boolean works(ApiKeyText key) {
    return cluster.by(key).caller().fault().isEmpty();
  }

  private static Problem.Code codeOf(Executable request) {
    return problemOf(request).code();
  }

  private static Problem problemOf(Executable request) {
    return assertThrows(ProblemException.class, request).problem();
  }
}

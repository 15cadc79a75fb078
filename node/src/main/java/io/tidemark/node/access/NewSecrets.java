package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome.ApiKeyStored;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.node.access.AccessControlService.Issued;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Generates the secrets of new and rotated keys, and commits their hashes. */
record NewSecrets(
    ClientCommands commands,
    ClusterState state,
    SecureRandom random,
    Function<LogPosition, Propagation> inForce) {

  AccessKeyId newKeyId() {
    return generator().generate().id();
  }

  /**
   * Proposes a command with a random secret, at most once. A second proposal could bring back a key
   * that was revoked meanwhile, or a secret that was rotated away. If the result is lost, the
   * stored key shows whether the command took effect.
   */
  Issued store(
      RequestContext context, AccessKeyId id, Function<SecretHash, AccessCommand> command) {
    ApiKeyText key = ApiKeyGenerator.secretFor(id, random);
    try {
      var committed =
          commands.untilProposed(context, command.apply(key.hash()), ApiKeyStored.class);
      return new Issued(key, committed.outcome().key(), inForce.apply(committed.position()), false);
    } catch (ProblemException e) {
      if (!e.mayHaveTakenEffect() || !state.tryCatchUp()) {
        throw e;
      }
      ApiKeyRecord stored = state.readLocal(view -> holderOf(view, key)).orElseThrow(() -> e);
      if (state.readLocal(NewSecrets::needsArchiving)) {
        throw e; // Only the reply would show that an exact restore keeps the key.
      }
      LogPosition applied = state.readLocal(view -> view.cluster().applied());
      return new Issued(key, stored, inForce.apply(applied), false);
    }
  }

  /**
   * Commits a command with a {@linkplain ApiKeyGenerator#derive derived} secret, unless an earlier
   * request with this idempotency key has. A retry gets that request's secret while it is current.
   *
   * @param parameters what a retry must repeat
   * @param replaced the secret that a rotation replaces; null for a new key
   */
  Issued storeOnce(
      RequestContext context,
      String idempotencyKey,
      List<String> parameters,
      AccessKeyId id,
      @Nullable SecretHash replaced,
      Function<SecretHash, AccessCommand> command) {
    ApiKeyText caller = callersSecret(context);
    ApiKeyText key = generator().derive(caller, idempotencyKey, id, replaced);
    var once =
        new IdempotentCommand.Execute(
            RequestHash.of(List.of(context.principal(), "api key", idempotencyKey)),
            RequestHash.of(parameters),
            command.apply(key.hash()));
    var committed = commands.untilDecided(context, once, IdempotentOutcome.Executed.class);
    ApiKeyRecord first = ((ApiKeyStored) committed.outcome().stored().outcome()).key();
    if (!committed.outcome().replayed()) {
      return new Issued(key, first, inForce.apply(committed.position()), false);
    }
    ApiKeyText same =
        generator().derive(caller, idempotencyKey, first.id(), first.secrets().former());
    ApiKeyRecord stored =
        state.ungated().read(view -> holderOf(view, same)).orElseThrow(() -> outdated(first.id()));
    return new Issued(same, stored, inForce.apply(committed.position()), true);
  }

  private ApiKeyText callersSecret(RequestContext context) {
    ApiKeyText secret = context.caller().secret();
    if (secret == null) {
      throw ProblemException.refused(
          Problem.Code.NOT_ALLOWED,
          "this needs a key with permission keys; %s has none"
              .formatted(context.caller().principal()));
    }
    if (state.featureLevel() < FeatureLevel.IDEMPOTENT_KEY_CHANGES) {
      throw ProblemException.refused(
          Problem.Code.UNKNOWN_FEATURE,
          "an Idempotency-Key on this route needs feature level %d; omit the header, or finish the upgrade"
              .formatted(FeatureLevel.IDEMPOTENT_KEY_CHANGES));
    }
    return secret;
  }

  private static ProblemException outdated(AccessKeyId id) {
    return ProblemException.refused(
        Problem.Code.IDEMPOTENCY_KEY_REUSED,
        ("this Idempotency-Key gave key %s a secret that can't be shown again, because that key or"
                + " yours has since been rotated or revoked; send a new Idempotency-Key")
            .formatted(id));
  }

  /** Returns the key whose current secret this is. */
  private static Optional<ApiKeyRecord> holderOf(View view, ApiKeyText key) {
    return Optional.ofNullable(view.table(ApiKeyRecord.TABLE).get(key.id()))
        .filter(found -> found.secrets().current().isSame(key.hash()));
  }

  private static boolean needsArchiving(View view) {
    ArchiveRecord archive = ArchiveRecord.of(view);
    return archive != null && archive.isGated();
  }

  private ApiKeyGenerator generator() {
    ClusterSecret secret =
        state
            .readLocal(view -> Optional.ofNullable(view.cluster().secret()))
            .orElseThrow(AccessControlService::secretless);
    return new ApiKeyGenerator(secret, random);
  }
}

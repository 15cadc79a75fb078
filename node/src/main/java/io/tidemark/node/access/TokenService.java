package io.tidemark.node.access;

import io.tidemark.access.KeyText;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.node.access.jwt.SigningKey;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.service.Tokens;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Creates tokens. The first request generates this process's signing key, and waits until the
 * cluster has stored its public key. The signing key is replaced after about a day.
 */
final class TokenService implements Tokens {

  /** By how much this node's clock may be ahead of replicated time. */
  private static final long AHEAD_MILLIS_MAX = 60_000;

  private final ClientCommands commands;
  private final AccessState access;
  private final TokenState tokens;
  private final Authorizer authorizer;
  private final SecureRandom random;
  private final InstantSource wall;
  private final ReentrantLock signerLock = new ReentrantLock();
  private @Nullable Signer signer;

  /** A signing key that is registered with the cluster. */
  private record Signer(SigningKey key, long endMillis) {}

  TokenService(
      ClientCommands commands,
      AccessState access,
      TokenState tokens,
      Authorizer authorizer,
      SecureRandom random,
      InstantSource wall) {
    this.commands = commands;
    this.access = access;
    this.tokens = tokens;
    this.authorizer = authorizer;
    this.random = random;
    this.wall = wall;
  }

  @Override
  public Result<Token> create(Credential credential, Duration life) {
    KeyText key = KeyText.parse(credential.text() == null ? "" : credential.text()).orElse(null);
    return switch (authorizer.authenticate(credential)) {
      case Result.Failure<Caller>(Problem problem) -> Result.failure(problem);
      case Result.Success<Caller>(Caller caller) when !caller.fault().isEmpty() ->
          Result.failure(Problem.refused(Problem.Code.CREDENTIALS_INVALID, caller.fault()));
      case Result.Success<Caller>(_) when key == null ->
          Result.failure(
              Problem.refused(
                  Problem.Code.CREDENTIALS_REQUIRED,
                  "creating a token requires an API key: Authorization: Bearer tmk_..."));
      case Result.Success<Caller>(_) -> create(key, life);
    };
  }

  /** Signs an event checkpoint as a JWS. It has no subject, so it can't be used as a token. */
  Result<String> signCheckpoint(String event, String hash, Instant time) {
    return switch (signer(access.replicatedMillis())) {
      case Result.Failure<Signer>(Problem problem) -> Result.failure(problem);
      case Result.Success<Signer>(Signer known) ->
          Result.of(known.key().signCheckpoint(tokens.clusterId(), event, hash, time));
    };
  }

  @Override
  public List<String> publicKeys() {
    return tokens.signingKeys().stream().map(SigningKeyRecord::publicKey).toList();
  }

  private Result<Token> create(KeyText key, Duration life) {
    long replicated = access.replicatedMillis();
    long now = Math.clamp(wall.millis(), replicated, replicated + AHEAD_MILLIS_MAX);
    KeyRecord holder = access.key(key.id());
    if (holder == null || !holder.accepts(key.hash(), now)) {
      return Result.failure(
          Problem.refused(
              Problem.Code.CREDENTIALS_INVALID,
              "key %s has just expired or been revoked".formatted(key.id())));
    }
    long wanted = now + Math.min(life.toMillis(), LIFE_MAX.toMillis());
    // Token times are in seconds. Round down, so that the token can't outlive the key.
    long end = Math.min(wanted, holder.endOf(key.hash())) / 1_000 * 1_000;
    return switch (signer(end)) {
      case Result.Failure<Signer>(Problem problem) -> Result.failure(problem);
      case Result.Success<Signer>(Signer known) ->
          Result.of(
              new Token(
                  known
                      .key()
                      .sign(tokens.clusterId(), holder, TokenVerifier.nameOf(key.hash()), now, end),
                  Instant.ofEpochMilli(end),
                  holder.tenant()));
    };
  }

  /** Returns a signing key that stays registered until the given time. */
  private Result<Signer> signer(long endMillis) {
    signerLock.lock();
    try {
      Signer present = signer;
      if (present != null && endMillis <= present.endMillis()) {
        return Result.of(present);
      }
      ClusterSecret secret = access.secret();
      if (secret == null) {
        return Result.failure(AccessControlService.secretless());
      }
      SigningKey generated =
          SigningKey.generate(ApiKeyGenerator.signingKeyId(secret, random), random);
      Result<Signer> registered = register(generated);
      if (registered instanceof Result.Success<Signer>(Signer known)) {
        signer = known;
      }
      return registered;
    } finally {
      signerLock.unlock();
    }
  }

  private Result<Signer> register(SigningKey generated) {
    return commands.untilDecided(
        RequestContext.ofNode(),
        new TokenCommand.RegisterSigningKey(generated.id(), generated.publicKey()),
        (outcome, position) ->
            outcome instanceof TokenOutcome.SigningKeyRegistered(SigningKeyRecord key)
                ? new Signer(generated, key.endMillis())
                : null);
  }
}

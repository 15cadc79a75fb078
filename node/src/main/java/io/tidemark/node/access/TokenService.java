package io.tidemark.node.access;

import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.jwt.SigningKey;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges API keys for short-lived JWTs. The first request generates this process's signing key,
 * and waits until the cluster has stored its public key. The signing key is replaced after about a
 * day.
 */
public final class TokenService {

  /** The maximum lifetime of a token. */
  public static final Duration LIFE_MAX = Duration.ofHours(24);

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

  /**
   * Creates a token with the permissions of the presented key.
   *
   * @param life the requested lifetime, at most {@link #LIFE_MAX}; the token never outlives the key
   */
  public Token create(Credential credential, Duration life) {
    ApiKeyText key =
        ApiKeyText.parse(credential.text() == null ? "" : credential.text()).orElse(null);
    Caller caller = authorizer.authenticate(credential).orThrow();
    if (!caller.fault().isEmpty()) {
      throw ProblemException.refused(Problem.Code.CREDENTIALS_INVALID, caller.fault());
    }
    if (key == null) {
      throw ProblemException.refused(
          Problem.Code.CREDENTIALS_REQUIRED,
          "creating a token requires an API key: Authorization: Bearer tmk_...");
    }
    return create(key, life);
  }

  /** Signs an event checkpoint as a JWS. It has no subject, so it can't be used as a token. */
  public String signCheckpoint(String event, String hash, Instant time) {
    return signingKey(access.replicatedMillis())
        .signCheckpoint(tokens.clusterId(), event, hash, time);
  }

  /** Returns the public signing keys as JWKs, from this node's local state. */
  public List<String> publicKeys() {
    return tokens.signingKeys().stream().map(SigningKeyRecord::publicKey).toList();
  }

  private Token create(ApiKeyText key, Duration life) {
    long replicated = access.replicatedMillis();
    long now = Math.clamp(wall.millis(), replicated, replicated + AHEAD_MILLIS_MAX);
    ApiKeyRecord holder = access.key(key.id());
    if (holder == null || !holder.accepts(key.hash(), now)) {
      throw ProblemException.refused(
          Problem.Code.CREDENTIALS_INVALID,
          "key %s has just expired or been revoked".formatted(key.id()));
    }
    long wanted = now + Math.min(life.toMillis(), LIFE_MAX.toMillis());
    // Token times are in seconds. Round down, so that the token can't outlive the key.
    long end = Math.min(wanted, holder.endOf(key.hash())) / 1_000 * 1_000;
    String text =
        signingKey(end)
            .sign(tokens.clusterId(), holder, TokenVerifier.nameOf(key.hash()), now, end);
    return new Token(text, Instant.ofEpochMilli(end), holder.tenant());
  }

  /** Returns a signing key that stays registered until the given time. */
  private SigningKey signingKey(long endMillis) {
    signerLock.lock();
    try {
      Signer present = signer;
      if (present != null && endMillis <= present.endMillis()) {
        return present.key();
      }
      ClusterSecret secret = access.secret();
      if (secret == null) {
        throw AccessControlService.secretless();
      }
      SigningKey generated =
          SigningKey.generate(ApiKeyGenerator.signingKeyId(secret, random), random);
      var registered =
          commands.untilDecided(
              RequestContext.ofNode(),
              new TokenCommand.RegisterSigningKey(generated.id(), generated.publicKey()),
              TokenOutcome.SigningKeyRegistered.class);
      signer = new Signer(generated, registered.outcome().key().endMillis());
      return generated;
    } finally {
      signerLock.unlock();
    }
  }

  /**
   * A token.
   *
   * @param text a JWT
   */
  public record Token(String text, Instant end, TenantId tenant) {

    /** Omits the token. */
    @Override
    public String toString() {
      return "Token[until %s]".formatted(end);
    }
  }
}

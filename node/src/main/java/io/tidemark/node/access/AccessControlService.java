package io.tidemark.node.access;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyId;
import io.tidemark.access.KeyText;
import io.tidemark.access.Permission;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.peer.MemberChange.Verdict;
import io.tidemark.node.peer.Peers;
import io.tidemark.node.service.AccessControl;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.AccessControl.Issued;
import io.tidemark.node.service.AccessControl.Propagation;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Manages the access mode, API keys and tenants through the replicated log. */
public final class AccessControlService implements AccessControl {

  /** How long the response to a change waits for all members to apply it. */
  private static final long IN_FORCE_MILLIS_MAX = 1_000;

  private final NodeName self;
  private final ClientCommands commands;
  private final Peers peers;
  private final StateReader state;
  private final Supplier<@Nullable Problem> read;
  private final Authorizer authorizer;
  private final DiskProof proof;
  private final SecureRandom random;
  private final long holdMillisMax;
  private final InstantSource wall;

  /**
   * Creates the service.
   *
   * @param read performs a blocking linearizable read; returns null, or why it failed
   * @param holdMillisMax how long an unreachable member can keep using outdated state
   */
  public AccessControlService(
      NodeName self,
      ClientCommands commands,
      Peers peers,
      StateReader state,
      Supplier<@Nullable Problem> read,
      Authorizer authorizer,
      DiskProof proof,
      SecureRandom random,
      long holdMillisMax,
      InstantSource wall) {
    this.self = self;
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.read = read;
    this.authorizer = authorizer;
    this.proof = proof;
    this.random = random;
    this.holdMillisMax = holdMillisMax;
    this.wall = wall;
  }

  @Override
  public Path proofFile() {
    return proof.file();
  }

  @Override
  public Result<AccessStatus> access(RequestContext context) {
    return readLinearizable(
        view -> {
          AccessRecord access = AccessRecord.of(view);
          return Result.of(
              new AccessStatus(access.mode(), access.roots().size(), authorizer.denials()));
        });
  }

  @Override
  public Result<Changed<AccessMode>> setMode(RequestContext context, AccessMode mode) {
    return commands.untilDecided(
        context,
        new AccessCommand.SetAccessMode(mode),
        (outcome, position) ->
            outcome instanceof AccessOutcome.AccessSet(AccessRecord access)
                ? new Changed<>(access.mode(), inForce(position))
                : null);
  }

  @Override
  public Result<Issued> resetRootKey(RequestContext context, String offered) {
    ApiKeyGenerator generator = keyGenerator();
    if (generator == null) {
      return Result.failure(secretless());
    }
    try {
      if (!proof.take(offered)) {
        return Result.failure(
            Problem.refused(
                Problem.Code.CREDENTIALS_INVALID,
                "the proof does not match the content of %s on node %s; it changes with every use and every start"
                    .formatted(proof.file(), self)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the proof in the data directory can't be written", e);
    }
    KeyText key = generator.generate();
    Caller disk = Caller.ofDisk(self.value());
    return storeKey(
        new RequestContext(disk, context.requestId()),
        key,
        new AccessCommand.ResetRootKey(key.id(), key.hash()));
  }

  @Override
  public Result<Issued> createKey(
      RequestContext context,
      String description,
      Grants grants,
      List<String> networks,
      long idsPerSecond,
      Optional<Duration> life) {
    Problem refusal = GrantCheck.refusal(context.tenant(), grants, featureLevel());
    if (refusal != null) {
      return Result.failure(refusal);
    }
    ApiKeyGenerator generator = keyGenerator();
    if (generator == null) {
      return Result.failure(secretless());
    }
    KeyText key = generator.generate();
    return storeKey(
        context,
        key,
        new AccessCommand.CreateKey(
            key.id(),
            key.hash(),
            description,
            grants,
            networks,
            idsPerSecond,
            life.map(Duration::toMillis).orElse(0L)));
  }

  @Override
  public Result<Issued> rotateKey(RequestContext context, KeyId id, Duration overlap) {
    Problem refusal =
        state
            .read(view -> Optional.ofNullable(view.table(KeyRecord.TABLE).get(id)))
            .filter(stored -> stored.tenant().equals(context.tenant()))
            .map(stored -> GrantCheck.refusal(stored.tenant(), stored.grants(), featureLevel()))
            .orElse(null);
    if (refusal != null) {
      return Result.failure(refusal);
    }
    KeyText key = ApiKeyGenerator.secretFor(id, random);
    return storeKey(context, key, new AccessCommand.RotateKey(id, key.hash(), overlap.toMillis()));
  }

  @Override
  public Result<Changed<KeyId>> revokeKey(RequestContext context, KeyId id) {
    return commands.untilDecided(
        context,
        new AccessCommand.RevokeKey(id),
        (outcome, position) ->
            outcome instanceof AccessOutcome.KeyRevoked(KeyId revoked)
                ? new Changed<>(revoked, inForce(position))
                : null);
  }

  @Override
  public Result<KeyRecord> key(RequestContext context, KeyId id) {
    return readLinearizable(view -> key(view, context.tenant(), id));
  }

  @Override
  public Result<List<KeyRecord>> keys(RequestContext context, @Nullable KeyId after, int limit) {
    return readLinearizable(
        view -> {
          List<KeyRecord> keys = new ArrayList<>();
          view.table(KeyRecord.TABLE)
              .scanAll(
                  (id, key) -> {
                    boolean wanted =
                        key.tenant().equals(context.tenant())
                            && (after == null || id.compareTo(after) > 0);
                    if (wanted) {
                      keys.add(key);
                    }
                    return keys.size() < limit;
                  });
          return Result.of(keys);
        });
  }

  @Override
  public Result<Verdict> check(
      RequestContext context, KeyId id, Permission permission, Optional<NamespaceName> namespace) {
    return readLinearizable(
        view ->
            switch (key(view, context.tenant(), id)) {
              case Result.Failure<KeyRecord>(Problem problem) -> Result.failure(problem);
              case Result.Success<KeyRecord>(KeyRecord key) ->
                  Result.of(
                      verdict(
                          key,
                          permission,
                          namespace.map(NamespaceName::value).orElse(null),
                          view.cluster().replicatedTimeMillis()));
            });
  }

  @Override
  public Result<TenantChange> putTenant(
      RequestContext context, TenantId name, TenantLimits limits) {
    return commands.untilDecided(
        context,
        new AccessCommand.PutTenant(name, limits),
        (outcome, position) -> {
          if (outcome instanceof AccessOutcome.TenantStored(TenantRecord tenant, boolean created)) {
            return new TenantChange(tenant, created, inForce(position));
          }
          return null;
        });
  }

  @Override
  public Result<Changed<TenantId>> deleteTenant(RequestContext context, TenantId name) {
    return commands.untilDecided(
        context,
        new AccessCommand.DeleteTenant(name),
        (outcome, position) ->
            outcome instanceof AccessOutcome.TenantDeleted(TenantId deleted)
                ? new Changed<>(deleted, inForce(position))
                : null);
  }

  @Override
  public Result<TenantRecord> tenant(RequestContext context, TenantId name) {
    return readLinearizable(
        view -> {
          TenantRecord tenant = TenantRecord.of(view, name);
          return tenant == null
              ? Result.failure(
                  Problem.refused(
                      Problem.Code.TENANT_NOT_FOUND, "tenant %s does not exist".formatted(name)))
              : Result.of(tenant);
        });
  }

  @Override
  public Result<List<TenantRecord>> tenants(RequestContext context) {
    return readLinearizable(
        view -> {
          List<TenantRecord> tenants = new ArrayList<>();
          view.table(TenantRecord.TABLE).scanAll((name, tenant) -> tenants.add(tenant));
          if (tenants.stream().noneMatch(tenant -> tenant.name().equals(TenantId.DEFAULT))) {
            tenants.add(TenantRecord.BEGINNING);
          }
          tenants.sort((a, b) -> a.name().compareTo(b.name()));
          return Result.of(tenants);
        });
  }

  private static Verdict verdict(
      KeyRecord key, Permission permission, @Nullable String namespace, long nowMillis) {
    if (!key.isLive(nowMillis)) {
      return new Verdict(
          false, null, "the key expired at " + Instant.ofEpochMilli(key.endMillis()));
    }
    Grant grant = key.grants().by(permission, namespace).orElse(null);
    return grant == null
        ? new Verdict(false, null, "no grant of the key has permission " + permission.word())
        : new Verdict(true, grant, "by its role " + grant);
  }

  private static Result<KeyRecord> key(View view, TenantId tenant, KeyId id) {
    KeyRecord key = view.table(KeyRecord.TABLE).get(id);
    return key == null || !key.tenant().equals(tenant)
        ? Result.failure(
            Problem.refused(
                Problem.Code.KEY_NOT_FOUND, "key %s does not exist, or was revoked".formatted(id)))
        : Result.of(key);
  }

  /**
   * Proposes a command that stores a key, at most once. A second proposal could bring back a key
   * that was revoked meanwhile, or a secret that was rotated away. If the result is lost, the
   * stored key shows whether the command took effect.
   */
  private Result<Issued> storeKey(RequestContext context, KeyText key, AccessCommand command) {
    Result<Issued> result =
        commands.untilProposed(
            context,
            command,
            (outcome, position) ->
                outcome instanceof AccessOutcome.KeyStored(KeyRecord stored)
                    ? new Issued(key, stored, inForce(position))
                    : null);
    boolean lost =
        result instanceof Result.Failure<Issued>(Problem problem)
            && problem.effect() == Problem.Effect.UNKNOWN;
    if (!lost || read.get() != null) {
      return result;
    }
    KeyRecord stored =
        state
            .read(view -> Optional.ofNullable(view.table(KeyRecord.TABLE).get(key.id())))
            .filter(found -> found.secret().isSame(key.hash()))
            .orElse(null);
    return stored == null
        ? result
        : Result.of(new Issued(key, stored, inForce(state.read(view -> view.cluster().applied()))));
  }

  private int featureLevel() {
    return state.read(view -> view.cluster().featureLevel());
  }

  private @Nullable ApiKeyGenerator keyGenerator() {
    ClusterSecret secret =
        state.read(view -> Optional.ofNullable(view.cluster().secret())).orElse(null);
    return secret == null ? null : new ApiKeyGenerator(secret, random);
  }

  static Problem secretless() {
    return Problem.refused(
        Problem.Code.UNKNOWN_FEATURE,
        "keys need the cluster's secret, which is generated when a node starts after every member"
            + " was upgraded; restart a node");
  }

  private <T> Result<T> readLinearizable(Function<View, Result<T>> query) {
    Problem readFailure = read.get();
    return readFailure == null ? state.read(query) : Result.failure(readFailure);
  }

  Propagation inForce(LogPosition position) {
    List<NodeName> applied = peers.applied(position, IN_FORCE_MILLIS_MAX).join();
    List<NodeName> others = peers.nodes().stream().filter(node -> !applied.contains(node)).toList();
    return new Propagation(
        applied.stream().sorted().toList(),
        others,
        others.isEmpty() ? null : wall.instant().plusMillis(holdMillisMax));
  }
}

package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ClusterRoles;
import io.tidemark.core.access.KeyChange;
import io.tidemark.core.access.KeyOfTenant;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.peer.MemberChange.Verdict;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.PrincipalNames;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Manages the access mode and API keys through the replicated log. */
public final class AccessControlService {

  /** How long the response to a change waits for all members to apply it. */
  private static final long IN_FORCE_MILLIS_MAX = 1_000;

  private final NodeName self;
  private final ClientCommands commands;
  private final Peers peers;
  private final ClusterState state;
  private final Authorizer authorizer;
  private final DiskProof proof;
  private final NewSecrets secrets;
  private final long holdMillisMax;
  private final InstantSource wall;

  /**
   * Creates the service.
   *
   * @param holdMillisMax how long an unreachable member can keep using outdated state
   */
  public AccessControlService(
      NodeName self,
      ClientCommands commands,
      Peers peers,
      ClusterState state,
      Authorizer authorizer,
      DiskProof proof,
      SecureRandom random,
      long holdMillisMax,
      InstantSource wall) {
    this.self = self;
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.authorizer = authorizer;
    this.proof = proof;
    this.secrets = new NewSecrets(commands, state, random, this::inForce);
    this.holdMillisMax = holdMillisMax;
    this.wall = wall;
  }

  /**
   * Returns the path of the file whose content proves read access to this node's data directory.
   * The path is not secret.
   */
  public Path proofFile() {
    return proof.file();
  }

  /** Returns the status of access control. */
  public AccessStatus access() {
    AccessRecord access = state.read(AccessRecord::of);
    return new AccessStatus(access.mode(), access.roots().size(), authorizer.denials());
  }

  /** Sets the access mode, which decides what happens to unauthorized requests. */
  public Changed<AccessMode> setMode(RequestContext context, AccessMode mode) {
    if (mode != AccessMode.ENFORCE
        && state.ungated().read(AccessRecord::of).mode() == AccessMode.ENFORCE) {
      requireCurrentSecret(context.caller());
    }
    var committed =
        commands.untilDecided(
            context, new AccessCommand.SetAccessMode(mode), AccessOutcome.AccessSet.class);
    return new Changed<>(committed.outcome().access().mode(), inForce(committed.position()));
  }

  /**
   * Replaces all root keys with a new one, for a caller that can read this node's data directory.
   *
   * @param offered the content of {@link #proofFile}
   */
  public Issued resetRootKey(RequestContext context, String offered) {
    AccessKeyId id = secrets.newKeyId();
    try {
      if (!proof.take(offered)) {
        throw ProblemException.refused(
            Problem.Code.CREDENTIALS_INVALID,
            "the proof does not match the content of %s on node %s; it changes with every use and every start"
                .formatted(proof.file(), self));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the proof in the data directory can't be written", e);
    }
    Caller disk = Caller.ofDisk(self.value());
    return secrets.store(context.by(disk), id, hash -> new AccessCommand.ResetRootKey(id, hash));
  }

  /**
   * Creates an API key. It inherits each limit of the caller's key that is omitted here.
   *
   * @param networks the addresses or CIDR blocks from which the key is valid; empty for any
   * @param idsPerSecond the key's rate limit on each node; 0 for unlimited
   * @param life how long the key is valid; empty if it never expires
   * @param idempotencyKey makes a retry return the same key
   */
  public Issued createKey(
      RequestContext context,
      String description,
      Grants grants,
      List<String> networks,
      long idsPerSecond,
      Optional<Duration> life,
      @Nullable String idempotencyKey) {
    requireAllowed(context.tenant(), grants);
    requireCurrentSecret(context.caller());
    AccessKeyId id = secrets.newKeyId();
    long lifeMillis = life.map(Duration::toMillis).orElse(0L);
    Function<SecretHash, AccessCommand> command =
        hash ->
            new AccessCommand.CreateKey(
                id, hash, description, grants, networks, idsPerSecond, lifeMillis);
    if (idempotencyKey == null) {
      return secrets.store(context, id, command);
    }
    List<String> parameters =
        List.of(
            "create",
            description,
            grants.list().toString(),
            networks.toString(),
            Long.toString(idsPerSecond),
            Long.toString(lifeMillis));
    return secrets.storeOnce(context, idempotencyKey, parameters, id, null, command);
  }

  /**
   * Gives a key a new secret. The previous secret stays valid during the overlap. If it is the
   * caller's, it also stays valid until the new one is used, and can repeat the rotation until
   * then.
   *
   * @param idempotencyKey makes a retry return the same secret
   */
  public Issued rotateKey(
      RequestContext context, AccessKeyId id, Duration overlap, @Nullable String idempotencyKey) {
    ApiKeyRecord stored = state.ungated().read(view -> key(view, context.tenant(), id));
    requireAllowed(stored.tenant(), stored.terms().grants());
    SecretHash own = ownSecret(context.caller(), id);
    if (own == null || !own.isSame(stored.secretInUse())) {
      requireCurrentSecret(context.caller());
    }
    requireLive(stored, "a new secret would not extend it");
    Function<SecretHash, AccessCommand> command =
        hash -> new AccessCommand.RotateKey(id, hash, overlap.toMillis(), own);
    if (idempotencyKey == null || context.dryRun()) {
      return secrets.store(context, id, command);
    }
    List<String> parameters = List.of("rotate", id.value(), overlap.toString());
    return secrets.storeOnce(
        context, idempotencyKey, parameters, id, stored.secretInUse(), command);
  }

  /** Changes what a key allows. That applies to its tokens and both secrets of a rotation too. */
  public Updated updateKey(
      RequestContext context, AccessKeyId id, KeyChange change, Precondition precondition) {
    requireCurrentSecret(context.caller());
    ApiKeyRecord before = state.ungated().read(view -> key(view, context.tenant(), id));
    requireLive(before, "its secret must not become valid again");
    // A second proposal could undo a change that was made meanwhile.
    var committed =
        commands.untilProposed(
            context,
            new AccessCommand.UpdateKey(id, change, precondition),
            AccessOutcome.ApiKeyUpdated.class);
    ApiKeyRecord key = committed.outcome().key();
    boolean widensFormerSecret =
        key.acceptsFormerSecret(state.replicatedMillis())
            && !before.terms().grants().cover(key.terms().grants());
    return new Updated(
        key, committed.outcome().followers(), widensFormerSecret, inForce(committed.position()));
  }

  private void requireLive(ApiKeyRecord key, String reason) {
    if (hasExpired(key)) {
      throw ProblemException.refused(
          Problem.Code.KEY_EXPIRED,
          "key %s expired at %s, and %s; create a new key"
              .formatted(key.id(), Instant.ofEpochMilli(key.lifetime().endMillis()), reason));
    }
  }

  /**
   * Returns the caller's secret if it belongs to this key and the log can keep it valid, or null.
   * Where the log can't, refuses the one key that no other could rescue after a lost response.
   */
  private @Nullable SecretHash ownSecret(Caller caller, AccessKeyId id) {
    ApiKeyText secret = caller.secret();
    if (secret == null || !secret.id().equals(id)) {
      return null;
    }
    if (state.featureLevel() >= FeatureLevel.CONFIRMED_SECRETS) {
      return secret.hash();
    }
    if (!caller.temporary() && state.readLocal(AccessRecord::of).roots().equals(List.of(id))) {
      throw ProblemException.refused(
          Problem.Code.LAST_ROOT_KEY,
          "below feature level %d, a lost response would lock out the only root key; finish the upgrade, or create another root key first"
              .formatted(FeatureLevel.CONFIRMED_SECRETS));
    }
    return null;
  }

  /** Returns whether the key's lifetime has ended, by the time that authentication uses. */
  public boolean hasExpired(ApiKeyRecord key) {
    return !key.isLive(state.replicatedMillis());
  }

  /** Returns the namespaces that the key names exactly, but that its tenant doesn't have. */
  public List<String> missingNamespaces(ApiKeyRecord key) {
    return state.readLocal(view ->
        key.terms().grants().list().stream()
            .flatMap(grant -> grant.namespaces().stream())
            .filter(pattern -> !pattern.isOpen())
            .map(NamePattern::text)
            .distinct()
            .filter(
                name -> StoredNamespaces.find(view, key.tenant(), new NamespaceName(name)) == null)
            .toList());
  }

  /** Revokes a key immediately and permanently. */
  public Changed<AccessKeyId> revokeKey(RequestContext context, AccessKeyId id) {
    requireCurrentSecret(context.caller());
    var committed =
        commands.untilDecided(
            context, new AccessCommand.RevokeKey(id), AccessOutcome.ApiKeyRevoked.class);
    return new Changed<>(id, inForce(committed.position()));
  }

  /** Returns one of the tenant's keys, without its secret. */
  public ApiKeyRecord key(RequestContext context, AccessKeyId id) {
    return state.read(view -> key(view, context.tenant(), id));
  }

  /** Returns the tenant's keys, ordered by id. */
  public List<ApiKeyRecord> keys(RequestContext context, @Nullable AccessKeyId after, int limit) {
    return state
        .during(context)
        .read(view -> KeyOfTenant.list(view, context.tenant(), after, limit));
  }

  /**
   * Returns the {@linkplain PrincipalNames names} of those principals that have one. Needs no
   * quorum.
   */
  public Map<String, String> names(Caller caller, List<String> principals) {
    return state.readLocal(view -> {
      Map<String, String> names = new LinkedHashMap<>();
      for (String principal : principals) {
        PrincipalNames.of(view, caller, new Principal(principal))
            .filter(name -> !name.isBlank())
            .ifPresent(name -> names.put(principal, name));
      }
      return names;
    });
  }

  /** Checks whether a key has a permission, and through which grant. */
  public Verdict check(
      RequestContext context,
      AccessKeyId id,
      Permission permission,
      Optional<NamespaceName> namespace) {
    return state.read(view ->
        verdict(
            key(view, context.tenant(), id),
            permission,
            namespace.map(NamespaceName::value).orElse(null),
            view.cluster().replicatedTimeMillis()));
  }

  private static Verdict verdict(
      ApiKeyRecord key, Permission permission, @Nullable String namespace, long nowMillis) {
    if (!key.isLive(nowMillis)) {
      return new Verdict(
          false, null, "the key expired at " + Instant.ofEpochMilli(key.lifetime().endMillis()));
    }
    Grant grant = key.terms().grants().by(permission, namespace).orElse(null);
    return grant == null
        ? new Verdict(false, null, "no grant of the key has permission " + permission.word())
        : new Verdict(true, grant, "by its role " + grant);
  }

  private static ApiKeyRecord key(View view, TenantId tenant, AccessKeyId id) {
    ApiKeyRecord key = view.table(ApiKeyRecord.TABLE).get(id);
    if (key == null || !key.tenant().equals(tenant)) {
      throw ProblemException.refused(
          Problem.Code.KEY_NOT_FOUND, "key %s does not exist, or was revoked".formatted(id));
    }
    return key;
  }

  /** Refuses grants that the tenant may not have. */
  static void requireAllowed(TenantId tenant, Grants grants) {
    Rejected misplaced = ClusterRoles.refusal(tenant, grants);
    if (misplaced != null) {
      throw ProblemException.of(misplaced);
    }
  }

  /**
   * Refuses a credential that ends before its key does, because the change would outlast it. The
   * log checks everything else that a caller hands out, but doesn't know the credential.
   */
  static void requireCurrentSecret(Caller caller) {
    if (caller.temporary()) {
      throw ProblemException.refused(
          Problem.Code.NOT_ALLOWED,
          "a token, or a secret that was rotated out, can't manage keys and token issuers or open"
              + " the cluster; send the current secret of %s".formatted(caller.principal()));
    }
  }

  static ProblemException secretless() {
    return ProblemException.refused(
        Problem.Code.UNKNOWN_FEATURE,
        "keys need the cluster's secret, which is generated when a node starts after every member"
            + " was upgraded; restart a node");
  }

  /** Waits briefly until all nodes have applied a change, and reports which have. */
  public Propagation inForce(LogPosition position) {
    if (position.equals(LogPosition.NOTHING)) {
      return new Propagation(List.of(), List.of(), null);
    }
    List<NodeName> applied = peers.applied(position, IN_FORCE_MILLIS_MAX).join();
    List<NodeName> others = peers.nodes().stream().filter(node -> !applied.contains(node)).toList();
    return new Propagation(
        applied.stream().sorted().toList(),
        others,
        others.isEmpty() ? null : wall.instant().plusMillis(holdMillisMax));
  }

  /**
   * The status of access control.
   *
   * @param rootKeys the number of root keys
   * @param denials recent unauthorized requests on this node, newest first
   */
  public record AccessStatus(AccessMode mode, int rootKeys, List<Denial> denials) {}

  /**
   * A group of identical unauthorized requests.
   *
   * @param from the client address
   * @param fault why the credential was invalid; empty if it was valid or absent
   */
  public record Denial(
      Principal principal,
      String from,
      Permission permission,
      @Nullable NamespaceName namespace,
      String fault,
      long times,
      Instant last) {}

  /**
   * A key that was created or rotated.
   *
   * @param key the secret, which is not stored
   * @param replayed whether an earlier request with the same idempotency key made the change
   */
  public record Issued(
      ApiKeyText key, ApiKeyRecord record, Propagation inForce, boolean replayed) {}

  /**
   * A key that was changed.
   *
   * @param followers how many of its descendants have got a new rate with it
   * @param widensFormerSecret whether a secret that was rotated out has gained permissions
   */
  public record Updated(
      ApiKeyRecord record, long followers, boolean widensFormerSecret, Propagation inForce) {}

  /** A committed change. */
  public record Changed<T>(T value, Propagation inForce) {}

  /**
   * The result of a permission check.
   *
   * @param grant the grant that allows the operation; null if none does
   */
  public record Verdict(boolean allowed, @Nullable Grant grant, String detail) {}

  /**
   * How far a change has propagated.
   *
   * @param on the members that have applied it
   * @param others the members that may still use the previous state
   * @param until when those members stop using it at the latest; null if there are none
   */
  public record Propagation(List<NodeName> on, List<NodeName> others, @Nullable Instant until) {}
}

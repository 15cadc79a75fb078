package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Permission;
import io.tidemark.clock.Ticker;
import io.tidemark.core.access.AccessCommand.ConfirmSecret;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Denial;
import io.tidemark.node.access.TokenVerifier.Verification.KeyPending;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.access.quota.Quotas;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes requests from memory. {@link Authenticator} authenticates the callers.
 *
 * <ol>
 *   <li>A credential is rejected only if it is certainly invalid. One that this node may not have
 *       applied yet costs a linearizable read; if that read fails, the result is "unavailable", not
 *       "invalid".
 *   <li>While access is enforced, and until a node has caught up, everything except monitoring and
 *       operating the cluster requires confirmed state. A partitioned node therefore can't keep
 *       accepting revoked keys, or requests without a key.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class Authorizer implements Admission {

  private static final Logger LOG = LoggerFactory.getLogger(Authorizer.class);

  /** Permissions needed to monitor and repair a cluster. They use the last known keys. */
  private static final Set<Permission> UNCONFIRMED =
      EnumSet.of(Permission.MONITOR, Permission.OPERATE);

  private final AccessState state;
  private final Supplier<@Nullable Problem> read;
  private final Consumer<ConfirmSecret> confirmations;
  private final Freshness freshness;
  private final Quotas allowances;
  private final Denials denials;
  private final RefusedRequests refused = new RefusedRequests();
  private final LookupLimiter lookups;
  private final UnknownKeys unknownKeys;
  private final TokenVerifier tokens;
  private final Authenticator callers;
  private volatile boolean hasCaughtUp;

  /** Whether this node started without data, and so doesn't know yet whether keys are required. */
  private final boolean isNew;

  /**
   * Creates an authorizer over this node's applied state.
   *
   * @param tokens the applied state about tokens
   * @param read performs a blocking linearizable read; returns null, or why it failed
   * @param confirmations commits a command, or throws a {@link ProblemException}
   * @param shares reserves shares of a tenant's daily quota
   * @param ticker monotonic clock
   */
  Authorizer(
      AccessState state,
      TokenState tokens,
      Supplier<@Nullable Problem> read,
      Consumer<ConfirmSecret> confirmations,
      Freshness freshness,
      Function<TenantId, DailyQuota.Shares> shares,
      int lookupsPerSecondMax,
      Ticker ticker,
      InstantSource wall) {
    this.state = state;
    this.unknownKeys = new UnknownKeys(ticker);
    this.tokens = new TokenVerifier(state, tokens, unknownKeys);
    this.read = read;
    this.confirmations = confirmations;
    this.freshness = freshness;
    this.allowances = new Quotas(shares, state::replicatedMillis, ticker);
    this.callers = new Authenticator(state, this.tokens, allowances, ticker);
    this.denials = new Denials(wall);
    this.lookups = new LookupLimiter(lookupsPerSecondMax, ticker);
    this.isNew = state.replicatedMillis() == 0;
  }

  /** Invalidates cached callers. Call it after applying an access change, and periodically. */
  public void renew() {
    callers.renew();
    unknownKeys.signal();
  }

  /** Invalidates cached callers if one of their credentials has expired. Call it periodically. */
  public void sweep() {
    callers.sweep();
  }

  /** Returns the keys that were used since the last call. */
  public Set<AccessKeyId> takeUsed() {
    return callers.takeUsed();
  }

  /** Returns the tracker of external tokens whose keys this node lacks. */
  UnknownKeys unknownKeys() {
    return unknownKeys;
  }

  /** Returns the refusals that are not recorded in the audit log yet. */
  RefusedRequests refused() {
    return refused;
  }

  /** Returns recent unauthorized requests, newest first. */
  public List<Denial> denials() {
    return denials.latest();
  }

  @Override
  public long generation() {
    return callers.generation();
  }

  @Override
  public @Nullable Caller authenticateCached(Credential credential) {
    return callers.authenticateCached(credential);
  }

  @Override
  public Result<Caller> authenticate(Credential credential) {
    Caller caller = authenticateCached(credential);
    if (caller != null) {
      return Result.of(caller);
    }
    String text = credential.text();
    if (text != null
        && Credential.isToken(text)
        && tokens.read(text) instanceof KeyPending pending) {
      Caller late = unknownKeys.await(pending, () -> authenticateCached(credential));
      return late == null
          ? Result.failure(Problem.unavailable(Problem.Code.TOKEN_KEY_PENDING, KeyPending.DETAIL))
          : Result.of(late);
    }
    if (!lookups.take()) {
      return Result.failure(
          Problem.unavailable(
              Problem.Code.OVERLOADED,
              "too many keys that this node doesn't know are being looked up"));
    }
    Problem failure = read.get();
    if (failure == null && text != null) {
      failure = confirmIfNew(text);
    }
    if (failure != null) {
      return Result.failure(failure);
    }
    Caller found = callers.authenticateAfterRead(credential);
    return found == null
        ? Result.failure(
            Problem.unavailable(
                Problem.Code.NO_QUORUM, "access settings are changing; retry the request"))
        : Result.of(found);
  }

  /** Records the first use of a secret if its key awaits that. Returns null, or why it failed. */
  private @Nullable Problem confirmIfNew(String credential) {
    ApiKeyText key = ApiKeyText.parse(credential).orElse(null);
    ApiKeyRecord stored = key == null ? null : state.key(key.id());
    if (key == null || stored == null || !stored.awaits(key.hash())) {
      return null;
    }
    try {
      confirmations.accept(new ConfirmSecret(key.id(), key.hash()));
    } catch (ProblemException e) {
      // Whatever became of the command, the caller's own request has had no effect.
      return Problem.unavailable(
          Problem.Code.NO_QUORUM,
          "the first use of the new secret of key %s can't be recorded: %s"
              .formatted(key.id(), e.problem().detail()));
    }
    return read.get();
  }

  @Override
  public Result<Caller> switchTenant(Caller caller, TenantId tenant) {
    if (tenant.equals(caller.tenant())) {
      return Result.of(caller);
    }
    // In every access mode, acting in another tenant needs a grant that applies there.
    if (caller.grants().inOtherTenants().list().isEmpty()) {
      refused.count(caller, Permission.ROOT, null);
      return Result.failure(AccessProblems.of(caller, Permission.ROOT, null));
    }
    TenantRecord target = state.tenant(tenant);
    return target == null
        ? Result.failure(
            Problem.refused(
                Problem.Code.TENANT_NOT_FOUND, "tenant %s does not exist".formatted(tenant)))
        : Result.of(caller.in(tenant).with(quotaIn(target, caller)));
  }

  /** A key keeps its own rate limit in every tenant. */
  private IdQuota quotaIn(TenantRecord tenant, Caller caller) {
    ApiKeyRecord key = caller.principal().key().map(state::key).orElse(null);
    return key == null ? allowances.of(tenant) : allowances.of(key, tenant);
  }

  @Override
  public Caller forConfidential(Caller caller) {
    return state.access().equals(AccessRecord.OPEN) ? caller : caller.enforced();
  }

  @Override
  public @Nullable Problem refusal(
      Caller caller, Permission permission, @Nullable NamespaceName namespace) {
    return caller.grants().allow(permission, namespace == null ? null : namespace.value())
            || isUnchecked(caller)
        ? null
        : denied(caller, permission, namespace, AccessProblems.of(caller, permission, namespace));
  }

  @Override
  public void deny(Caller caller, Permission permission, String detail) {
    Problem refusal =
        isUnchecked(caller)
            ? null
            : denied(caller, permission, null, Problem.refused(Problem.Code.NOT_ALLOWED, detail));
    if (refusal != null) {
      throw new ProblemException(refusal);
    }
  }

  private boolean isUnchecked(Caller caller) {
    return callers.mode() == AccessMode.OFF && caller.open();
  }

  /** Records a denial. Returns the refusal, or null if access isn't enforced. */
  private @Nullable Problem denied(
      Caller caller, Permission permission, @Nullable NamespaceName namespace, Problem refusal) {
    boolean first =
        denials.add(caller.principal(), caller.from(), permission, namespace, caller.fault());
    if (first) {
      LOG.warn(
          "{}{}, from {}",
          caller.open() ? "would be refused if access were enforced: " : "refused: ",
          refusal.detail(),
          caller.from());
    }
    if (caller.open()) {
      return null;
    }
    refused.count(caller, permission, namespace);
    return refusal;
  }

  @Override
  public boolean isInForce(Permission permission) {
    boolean enforced = callers.mode() == AccessMode.ENFORCE;
    if (!enforced && hasCaughtUp) {
      return true;
    }
    if (freshness.isLive()) {
      hasCaughtUp = true;
      return true;
    }
    return isNew ? permission == Permission.MONITOR : UNCONFIRMED.contains(permission);
  }

  @Override
  public @Nullable Problem confirm(Permission permission) {
    return isInForce(permission) ? null : freshness.await();
  }

  @Override
  public AccessMode mode() {
    return callers.mode();
  }
}

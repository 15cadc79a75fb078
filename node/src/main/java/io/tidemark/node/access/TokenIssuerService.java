package io.tidemark.node.access;

import io.tidemark.core.access.ClusterRoles;
import io.tidemark.core.access.Restrictions;
import io.tidemark.core.access.Restrictions.Handout;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerOverlaps;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Changed;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.jwt.PublicKeySelection;
import io.tidemark.node.access.jwt.PublishedKeys;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Manages the external issuers whose tokens are accepted in addition to the cluster's own. */
public final class TokenIssuerService {

  private final ClientCommands commands;
  private final TokenState tokens;
  private final ClusterState state;
  private final Function<LogPosition, Propagation> inForce;
  private final PublicKeyFetcher fetch;

  /**
   * Creates the service.
   *
   * @param inForce reports which members have applied a log position
   */
  TokenIssuerService(
      ClientCommands commands,
      TokenState tokens,
      ClusterState state,
      Function<LogPosition, Propagation> inForce,
      PublicKeyFetcher fetch) {
    this.commands = commands;
    this.tokens = tokens;
    this.state = state;
    this.inForce = inForce;
    this.fetch = fetch;
  }

  /**
   * Trusts a token issuer, replacing any entry with the same name.
   *
   * @param given a JWK set; empty to fetch the keys from the issuer
   * @param keepsClaims whether the request omitted the claims, so that stored ones stay
   */
  public Changed<Entry> put(
      RequestContext context,
      TokenIssuerName name,
      TokenIssuer trusted,
      String given,
      boolean keepsClaims) {
    if (!trusted.claims().isEmpty()) {
      state.requireFeatureLevel(
          FeatureLevel.TOKEN_CLAIMS,
          current ->
              "claims need feature level %d, the cluster is at %d; upgrade every member and finish the upgrade first"
                  .formatted(FeatureLevel.TOKEN_CLAIMS, current));
    }
    new HandoutCheck(state, context.caller())
        .requireWithinOwn(Restrictions.NONE, Handout.TOKEN_ISSUER);
    int level = tokens.featureLevel();
    GrantCheck.requireAllowed(context.tenant(), trusted.grants(), level);
    if (level < FeatureLevel.TOKEN_ISSUER_OVERLAP_CHECK) {
      requireNoOverlap(name, context.tenant(), trusted);
    }
    String from = trusted.keysFrom();
    if (!from.isEmpty() && !PublicKeyFetcher.isAllowed(from)) {
      throw missing("the keys of an issuer are fetched by https only, or by http from localhost");
    }
    List<String> keys;
    try {
      keys = from.isEmpty() ? PublishedKeys.in(given) : fetch.at(from);
    } catch (PublicKeyFetcher.FailedException e) {
      throw missing(String.valueOf(e.getMessage()));
    }
    if (keys.isEmpty()) {
      throw missing("jwks has no public key of kind RSA or EC");
    }
    PublicKeySelection selection = PublicKeySelection.of(keys, level);
    if (selection.keys().isEmpty()) {
      throw missing(String.join("; ", selection.warnings()));
    }
    List<String> formerSubjects =
        state
            .ungated()
            .findLocal(TokenIssuerRecord.TABLE, name)
            .map(former -> former.trusted().subjects())
            .orElse(List.of());
    boolean removesClaims =
        !keepsClaims && trusted.claims().isEmpty() && level >= FeatureLevel.TOKEN_CLAIMS;
    var committed =
        commands.untilDecided(
            context,
            new TokenCommand.PutTokenIssuer(name, trusted, selection.keys(), removesClaims),
            TokenOutcome.TokenIssuerStored.class);
    TokenIssuerRecord stored = committed.outcome().tokenIssuer();
    List<String> warnings = new ArrayList<>(selection.warnings());
    if (!stored.trusted().claims().equals(trusted.claims())) {
      warnings.add("its claims were kept; to remove them, send empty claims (--no-claims)");
    }
    if (trusted.subjects().isEmpty() && !formerSubjects.isEmpty()) {
      warnings.add(
          "it now admits every subject; before, it admitted only "
              + String.join(", ", formerSubjects));
    }
    return new Changed<>(new Entry(stored, warnings), inForce.apply(committed.position()));
  }

  /** Stops trusting a token issuer. */
  public Changed<TokenIssuerName> delete(RequestContext context, TokenIssuerName name) {
    new HandoutCheck(state, context.caller()).requireCurrentSecret();
    var committed =
        commands.untilDecided(
            context,
            new TokenCommand.DeleteTokenIssuer(name),
            TokenOutcome.TokenIssuerDeleted.class);
    return new Changed<>(name, inForce.apply(committed.position()));
  }

  /** Returns all trusted issuers, ordered by name. */
  public List<Entry> all() {
    state.catchUp();
    List<TokenIssuerRecord> all = tokens.tokenIssuers();
    return all.stream()
        .map(tokenIssuer -> new Entry(tokenIssuer, warnings(tokenIssuer, all)))
        .toList();
  }

  private List<String> warnings(TokenIssuerRecord tokenIssuer, List<TokenIssuerRecord> all) {
    List<String> warnings =
        new ArrayList<>(
            ClusterRoles.warnings(tokenIssuer.tenant(), tokenIssuer.trusted().grants()));
    if (state.readLocal(view -> TenantRecord.of(view, tokenIssuer.tenant()) == null)) {
      warnings.add("its tenant was deleted, so its tokens are refused; remove it");
    }
    for (String other :
        TokenIssuerOverlaps.of(
            tokenIssuer.name(), tokenIssuer.tenant(), tokenIssuer.trusted(), all)) {
      warnings.add(
          "its subjects overlap with those of %s; narrow or remove one of them".formatted(other));
    }
    int level = tokens.featureLevel();
    if (tokenIssuer.keys().size() >= TokenIssuerRecord.keysMax(level)) {
      warnings.add(
          "it is at the limit of %d keys, so further keys of its JWKS are ignored; %s"
              .formatted(tokenIssuer.keys().size(), PublicKeySelection.advice(level)));
    }
    return warnings;
  }

  /** Rejects overlapping subjects at feature levels where the state machine doesn't. */
  private void requireNoOverlap(TokenIssuerName name, TenantId tenant, TokenIssuer trusted) {
    state.catchUp();
    Rejected overlap = TokenIssuerOverlaps.refusal(name, tenant, trusted, tokens.tokenIssuers());
    if (overlap != null) {
      throw ProblemException.of(overlap);
    }
  }

  private static ProblemException missing(String detail) {
    return ProblemException.refused(Problem.Code.ISSUER_KEYS_MISSING, detail);
  }

  /**
   * A trusted issuer.
   *
   * @param warnings what an operator should correct about it; usually none
   */
  public record Entry(TokenIssuerRecord tokenIssuer, List<String> warnings) {}
}

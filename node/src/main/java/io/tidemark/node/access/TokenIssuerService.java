package io.tidemark.node.access;

import io.tidemark.core.access.ClusterRoles;
import io.tidemark.core.access.Fingerprints;
import io.tidemark.core.access.SharedAudiences;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerOverlaps;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.access.AccessControlService.Changed;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.jwt.PublicKeySelection;
import io.tidemark.node.access.jwt.PublishedKeys;
import io.tidemark.node.log.Assumption;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Manages the external issuers whose tokens are accepted in addition to the cluster's own. */
public final class TokenIssuerService {

  /** Stands in for the keys that a dry run doesn't have. */
  private static final List<String> UNFETCHED = List.of("{}");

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

  /** Returns a service for dry runs that take other commands as made. */
  public TokenIssuerService assuming(List<Assumption> assumptions) {
    ClusterState assumed = commands.assume(state, assumptions);
    return new TokenIssuerService(commands.tryingOn(assumed), tokens, assumed, inForce, fetch);
  }

  /** Returns the assumption that a token issuer is trusted in the context's tenant. */
  public static Assumption assumed(
      RequestContext context, TokenIssuerName name, TokenIssuer trusted) {
    return new Assumption(
        context,
        new TokenCommand.PutTokenIssuer(
            name, trusted, UNFETCHED, trusted.claims().isEmpty(), false, Precondition.none()));
  }

  /**
   * Trusts a token issuer, replacing any entry with the same name.
   *
   * @param given a JWK set; empty to fetch the keys from the issuer
   */
  public Changed<Entry> put(
      RequestContext context,
      TokenIssuerName name,
      TokenIssuer requested,
      String given,
      Omitted omitted,
      Precondition precondition) {
    boolean onlyPlans = context.dryRun() && !context.caller().grants().isRoot();
    if (!onlyPlans) {
      AccessControlService.requireCurrentSecret(context.caller());
    }
    AccessControlService.requireAllowed(context.tenant(), requested.grants());
    TokenIssuer trusted = merged(name, requested, omitted);
    Rejected shared = SharedAudiences.refusal(trusted);
    if (shared != null) {
      throw ProblemException.of(shared);
    }
    String from = trusted.keysFrom();
    if (!from.isEmpty() && !PublicKeyFetcher.isAllowed(from)) {
      throw missing("the keys of an issuer are fetched by https only, or by http from localhost");
    }
    // Only root may make a node send a request to an address of the caller's choice.
    PublicKeySelection selection =
        onlyPlans && !from.isEmpty() ? unfetched(name, from) : keys(from, given);
    boolean removesClaims = !omitted.claims() && trusted.claims().isEmpty();
    // The core also sees a change that was made since the subjects were read.
    var committed =
        commands.untilDecided(
            context,
            new TokenCommand.PutTokenIssuer(
                name,
                trusted.withClaims(requested.claims()),
                selection.keys(),
                removesClaims,
                omitted.subjects(),
                precondition),
            TokenOutcome.TokenIssuerStored.class);
    TokenIssuerRecord stored = committed.outcome().tokenIssuer();
    List<String> warnings = new ArrayList<>(selection.warnings());
    if (stored.trusted().isUnrestricted()) {
      warnings.add(
          "it admits every subject; if others can get a token for the audience, trust it again with"
              + " subjects or claims");
    }
    List<String> kept = new ArrayList<>();
    if (!stored.trusted().subjects().equals(requested.subjects())) {
      kept.add("subjects");
    }
    if (!stored.trusted().claims().equals(requested.claims())) {
      kept.add("claims");
    }
    return new Changed<>(new Entry(stored, warnings, kept), inForce.apply(committed.position()));
  }

  private PublicKeySelection keys(String from, String given) {
    List<String> keys;
    try {
      keys = from.isEmpty() ? PublishedKeys.in(given) : fetch.at(from);
    } catch (PublicKeyFetcher.FailedException e) {
      throw missing(String.valueOf(e.getMessage()));
    }
    if (keys.isEmpty()) {
      throw missing("jwks has no public key of kind RSA or EC");
    }
    PublicKeySelection selection = PublicKeySelection.of(keys);
    if (selection.keys().isEmpty()) {
      throw missing(String.join("; ", selection.warnings()));
    }
    return selection;
  }

  /** Returns the keys that were last fetched from this address, or else a stand-in. */
  private PublicKeySelection unfetched(TokenIssuerName name, String from) {
    return state
        .ungated()
        .findLocal(TokenIssuerRecord.TABLE, name)
        .filter(stored -> stored.trusted().keysFrom().equals(from))
        .map(stored -> PublicKeySelection.of(stored.keys()))
        .orElseGet(() ->
            new PublicKeySelection(
                UNFETCHED,
                List.of("jwks_uri was not checked, because only a root key may fetch it")));
  }

  /** Returns the requested entry with the stored values of what it omits. */
  private TokenIssuer merged(TokenIssuerName name, TokenIssuer requested, Omitted omitted) {
    TokenIssuer stored =
        state
            .ungated()
            .read(view -> Optional.ofNullable(view.table(TokenIssuerRecord.TABLE).get(name)))
            .map(TokenIssuerRecord::trusted)
            .orElse(requested);
    return requested
        .withSubjects((omitted.subjects() ? stored : requested).subjects())
        .withClaims((omitted.claims() ? stored : requested).claims());
  }

  /** Stops trusting a token issuer. */
  public Changed<TokenIssuerName> delete(
      RequestContext context, TokenIssuerName name, Precondition precondition) {
    AccessControlService.requireCurrentSecret(context.caller());
    var committed =
        commands.untilDecided(
            context,
            new TokenCommand.DeleteTokenIssuer(name, precondition),
            TokenOutcome.TokenIssuerDeleted.class);
    return new Changed<>(name, inForce.apply(committed.position()));
  }

  /** Returns the fingerprint that a precondition on a token issuer is compared with. */
  public long fingerprint(TokenIssuerName name) {
    return state.read(view -> Fingerprints.of(view.table(TokenIssuerRecord.TABLE).get(name)));
  }

  /** Returns the token issuer with this name. */
  public Optional<TokenIssuerRecord> find(TokenIssuerName name) {
    return state.read(view -> Optional.ofNullable(view.table(TokenIssuerRecord.TABLE).get(name)));
  }

  /** Returns all trusted issuers, ordered by name. */
  public List<Entry> all() {
    state.catchUp();
    List<TokenIssuerRecord> all = tokens.tokenIssuers();
    return all.stream()
        .map(tokenIssuer -> new Entry(tokenIssuer, warnings(tokenIssuer, all), List.of()))
        .toList();
  }

  private List<String> warnings(TokenIssuerRecord tokenIssuer, List<TokenIssuerRecord> all) {
    List<String> warnings =
        new ArrayList<>(
            ClusterRoles.warnings(tokenIssuer.tenant(), tokenIssuer.trusted().grants()));
    if (state.readLocal(view -> TenantRecord.of(view, tokenIssuer.tenant()) == null)) {
      warnings.add("its tenant was deleted, so its tokens are refused; remove it");
    }
    Rejected shared = SharedAudiences.refusal(tokenIssuer.trusted());
    if (shared != null) {
      warnings.add(shared.detail());
    }
    for (String other :
        TokenIssuerOverlaps.of(
            tokenIssuer.name(), tokenIssuer.tenant(), tokenIssuer.trusted(), all)) {
      warnings.add(
          "its subjects overlap with those of %s; narrow or remove one of them".formatted(other));
    }
    if (tokenIssuer.keys().size() >= TokenIssuerRecord.KEYS_MAX) {
      warnings.add(
          "it is at the limit of %d keys, so further keys of its JWKS are ignored; %s"
              .formatted(tokenIssuer.keys().size(), PublicKeySelection.ADVICE));
    }
    return warnings;
  }

  private static ProblemException missing(String detail) {
    return ProblemException.refused(Problem.Code.ISSUER_KEYS_MISSING, detail);
  }

  /**
   * A trusted issuer.
   *
   * @param warnings what an operator should correct about it; usually none
   * @param kept the fields that a change omitted, and whose stored values stayed
   */
  public record Entry(TokenIssuerRecord tokenIssuer, List<String> warnings, List<String> kept) {}

  /** The restrictions that a request left out, so that the stored ones stay. */
  public record Omitted(boolean subjects, boolean claims) {
    public static final Omitted NONE = new Omitted(false, false);
  }
}

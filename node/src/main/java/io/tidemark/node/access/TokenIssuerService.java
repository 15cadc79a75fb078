package io.tidemark.node.access;

import io.tidemark.core.access.ClusterRoles;
import io.tidemark.core.access.IssuerName;
import io.tidemark.core.access.IssuerOverlaps;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.access.jwt.KeySelection;
import io.tidemark.node.access.jwt.PublishedKeys;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.AccessControl.Propagation;
import io.tidemark.node.service.TokenIssuers;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Manages trusted token issuers through the replicated log. */
final class TokenIssuerService implements TokenIssuers {

  private final ClientCommands commands;
  private final TokenState tokens;
  private final Supplier<@Nullable Problem> read;
  private final Function<LogPosition, Propagation> inForce;
  private final KeyFetcher fetch;

  /**
   * Creates the service.
   *
   * @param read performs a blocking linearizable read; returns null, or why it failed
   * @param inForce reports which members have applied a log position
   */
  TokenIssuerService(
      ClientCommands commands,
      TokenState tokens,
      Supplier<@Nullable Problem> read,
      Function<LogPosition, Propagation> inForce,
      KeyFetcher fetch) {
    this.commands = commands;
    this.tokens = tokens;
    this.read = read;
    this.inForce = inForce;
    this.fetch = fetch;
  }

  @Override
  public Result<Changed<Entry>> put(
      RequestContext context, IssuerName name, TokenIssuer trusted, String given) {
    int level = tokens.featureLevel();
    Problem refusal = GrantCheck.refusal(context.tenant(), trusted.grants(), level);
    if (refusal == null && level < FeatureLevel.REGISTRY) {
      refusal = overlap(name, trusted);
    }
    if (refusal != null) {
      return Result.failure(refusal);
    }
    String from = trusted.keysFrom();
    if (!from.isEmpty() && !KeyFetcher.isAllowed(from)) {
      return missing("the keys of an issuer are fetched by https only, or by http from localhost");
    }
    List<String> keys;
    try {
      keys = from.isEmpty() ? PublishedKeys.in(given) : fetch.at(from);
    } catch (KeyFetcher.FailedException e) {
      return missing(String.valueOf(e.getMessage()));
    }
    if (keys.isEmpty()) {
      return missing("jwks has no public key of kind RSA or EC");
    }
    KeySelection selection = KeySelection.of(keys, level);
    if (selection.keys().isEmpty()) {
      return missing(String.join("; ", selection.warnings()));
    }
    return commands.untilDecided(
        context,
        new TokenCommand.PutTokenIssuer(name, trusted, selection.keys()),
        (outcome, position) ->
            outcome instanceof TokenOutcome.TokenIssuerStored(TokenIssuerRecord issuer, _)
                ? new Changed<>(new Entry(issuer, selection.warnings()), inForce.apply(position))
                : null);
  }

  @Override
  public Result<Changed<IssuerName>> delete(RequestContext context, IssuerName name) {
    return commands.untilDecided(
        context,
        new TokenCommand.DeleteTokenIssuer(name),
        (outcome, position) ->
            outcome instanceof TokenOutcome.TokenIssuerDeleted(IssuerName deleted)
                ? new Changed<>(deleted, inForce.apply(position))
                : null);
  }

  @Override
  public Result<List<Entry>> all(RequestContext context) {
    Problem readFailure = read.get();
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    List<TokenIssuerRecord> all = tokens.issuers();
    return Result.of(all.stream().map(issuer -> new Entry(issuer, warnings(issuer, all))).toList());
  }

  private List<String> warnings(TokenIssuerRecord issuer, List<TokenIssuerRecord> all) {
    List<String> warnings =
        new ArrayList<>(ClusterRoles.warnings(issuer.tenant(), issuer.trusted().grants()));
    for (String other : IssuerOverlaps.of(issuer.name(), issuer.trusted(), all)) {
      warnings.add(
          "its subjects overlap with those of %s; narrow or remove one of them".formatted(other));
    }
    int level = tokens.featureLevel();
    if (issuer.keys().size() >= TokenIssuerRecord.keysMax(level)) {
      warnings.add(
          "it is at the limit of %d keys, so further keys of its JWKS are ignored; %s"
              .formatted(issuer.keys().size(), KeySelection.advice(level)));
    }
    return warnings;
  }

  /** Rejects overlapping subjects at feature levels where the state machine doesn't. */
  private @Nullable Problem overlap(IssuerName name, TokenIssuer trusted) {
    Problem readFailure = read.get();
    if (readFailure != null) {
      return readFailure;
    }
    Rejected overlap = IssuerOverlaps.refusal(name, trusted, tokens.issuers());
    return overlap == null ? null : Problem.of(overlap);
  }

  private static <T> Result<T> missing(String detail) {
    return Result.failure(Problem.refused(Problem.Code.ISSUER_KEYS_MISSING, detail));
  }
}

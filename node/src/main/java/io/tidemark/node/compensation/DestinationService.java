package io.tidemark.node.compensation;

import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Destinations;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads and changes the list of allowed destinations, through the replicated log. */
public final class DestinationService implements Destinations {

  private static final int SECRET_BYTES = 32;

  /** The lowest possible name. */
  private static final NamespaceName LOWEST = new NamespaceName("0");

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final SecureRandom random;

  public DestinationService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      SecureRandom random) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.random = random;
  }

  @Override
  public Result<Put> put(
      RequestContext context, NamespaceName name, String url, Optional<WebhookSecret> secret) {
    return put(context, name, url, secret.orElseGet(this::generateSecret), secret.isPresent());
  }

  @Override
  public Result<Put> rotate(RequestContext context, NamespaceName name) {
    return switch (all(context)) {
      case Result.Failure<List<Destination>>(Problem problem) -> Result.failure(problem);
      case Result.Success<List<Destination>>(List<Destination> all) ->
          all.stream()
              .filter(destination -> destination.name().equals(name))
              .findFirst()
              .map(known -> put(context, name, known.url(), generateSecret(), true))
              .orElseGet(
                  () ->
                      Result.failure(
                          Problem.refused(
                              Problem.Code.DESTINATION_NOT_FOUND,
                              "destination %s does not exist".formatted(name))));
    };
  }

  private Result<Put> put(
      RequestContext context,
      NamespaceName name,
      String url,
      WebhookSecret secret,
      boolean renews) {
    return commands.untilDecided(
        context,
        new CompensationCommand.PutDestination(name, url, secret, renews),
        (outcome, position) ->
            outcome
                    instanceof
                    CompensationOutcome.DestinationPut(
                        NamespaceName _,
                        DestinationRecord stored,
                        boolean created)
                ? new Put(
                    state.read(view -> destination(view, name, stored)),
                    // An earlier attempt of this same request may have stored it.
                    Optional.of(secret).filter(stored.secret()::equals),
                    created)
                : null);
  }

  private WebhookSecret generateSecret() {
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    return WebhookSecret.of(bytes);
  }

  @Override
  public Result<NamespaceName> delete(RequestContext context, NamespaceName name) {
    return commands.untilDecided(
        context,
        new CompensationCommand.DeleteDestination(name),
        (outcome, position) ->
            outcome instanceof CompensationOutcome.DestinationDeleted ? name : null);
  }

  @Override
  public Result<List<Destination>> all(RequestContext context) {
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    return readFailure == null
        ? Result.of(state.read(view -> all(view, context)))
        : Result.failure(readFailure);
  }

  private static List<Destination> all(View view, RequestContext context) {
    List<Destination> all = new ArrayList<>();
    view.table(DestinationRecord.TABLE)
        .scanGroup(
            new NamespaceKey(context.tenant(), LOWEST),
            key -> key.tenant().equals(context.tenant()),
            (key, stored) -> all.add(destination(view, key.name(), stored)));
    return all;
  }

  private static Destination destination(View view, NamespaceName name, DestinationRecord stored) {
    boolean two = stored.secretsAt(view.cluster().replicatedTimeMillis()).size() > 1;
    return new Destination(
        name,
        stored.url(),
        Instant.ofEpochMilli(stored.changedMillis()),
        two ? Optional.of(Instant.ofEpochMilli(stored.formerEndMillis())) : Optional.empty());
  }
}

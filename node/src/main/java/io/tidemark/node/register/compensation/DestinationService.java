package io.tidemark.node.register.compensation;

import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Manages the URLs that the cluster may call on behalf of a tenant. */
public final class DestinationService {

  private static final int SECRET_BYTES = 32;

  /** The lowest possible name. */
  private static final NamespaceName LOWEST = new NamespaceName("0");

  private final ClientCommands commands;
  private final ClusterState state;
  private final SecureRandom random;

  public DestinationService(ClientCommands commands, ClusterState state, SecureRandom random) {
    this.commands = commands;
    this.state = state;
    this.random = random;
  }

  /**
   * Allows calls to a URL and all paths below it, replacing any destination with the same name.
   *
   * @param secret the new signing secret; empty to keep the current one or to generate the first
   */
  public Put put(
      RequestContext context, NamespaceName name, String url, Optional<WebhookSecret> secret) {
    return put(context, name, url, secret.orElseGet(this::generateSecret), secret.isPresent());
  }

  /** Generates a new secret. For a day, calls are also signed with the previous one. */
  public Put rotate(RequestContext context, NamespaceName name) {
    for (Destination known : all(context)) {
      if (known.name().equals(name)) {
        return put(context, name, known.url(), generateSecret(), true);
      }
    }
    throw ProblemException.refused(
        Problem.Code.DESTINATION_NOT_FOUND, "destination %s does not exist".formatted(name));
  }

  private Put put(
      RequestContext context,
      NamespaceName name,
      String url,
      WebhookSecret secret,
      boolean renews) {
    var command = new CompensationCommand.PutDestination(name, url, secret, renews);
    var put =
        commands.untilDecided(context, command, CompensationOutcome.DestinationPut.class).outcome();
    return new Put(
        state.ungated().readLocal(view -> destination(view, name, put.destination())),
        // An earlier attempt of this same request may have stored it.
        Optional.of(secret).filter(put.destination().secret()::equals),
        put.created());
  }

  private WebhookSecret generateSecret() {
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    return WebhookSecret.of(bytes);
  }

  /** Deletes a destination, so that it no longer allows calls. */
  public void delete(RequestContext context, NamespaceName name) {
    var command = new CompensationCommand.DeleteDestination(name);
    commands.untilDecided(context, command, CompensationOutcome.DestinationDeleted.class);
  }

  /** Returns all destinations, ordered by name. */
  public List<Destination> all(RequestContext context) {
    return state.during(context).read(view -> all(view, context));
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

  /**
   * An allowed URL prefix.
   *
   * @param formerSignsUntil when the previous secret stops signing; empty if there is only one
   */
  public record Destination(
      NamespaceName name, String url, Instant changed, Optional<Instant> formerSignsUntil) {}

  /**
   * The result of a change.
   *
   * @param secret the secret if it is new; it is returned only this once
   * @param created whether the destination did not exist before
   */
  public record Put(Destination destination, Optional<WebhookSecret> secret, boolean created) {}
}

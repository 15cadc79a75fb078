package io.tidemark.node;

import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.limit.LimitOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.restore.RestoreCommand;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.namespace.mark.MovedMark;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Logs administrative changes as this node applies them. Every node logs every change, no matter
 * which node received the request. Confined to the apply thread.
 */
final class ChangeLog {

  private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);

  /** The same MDC key as in log lines of the request thread. */
  private static final String REQUEST_ID = "request_id";

  private Membership members = Membership.NOTHING;

  /** Logs the outcome of a command if it is an administrative change; most are not. */
  void applied(Envelope envelope, Outcome outcome, List<FieldChange> changes) {
    text(envelope, outcome, changes)
        .ifPresent(change -> {
          try (var _ = MDC.putCloseable(REQUEST_ID, envelope.requestId())) {
            LOG.info("{}{}", change, by(envelope.principal()));
          }
        });
  }

  /**
   * Logs the membership if it has changed. Every new leader appends it again, changed or not.
   *
   * @param replaying whether the entry is being replayed after a restart
   */
  void members(Membership now, boolean replaying) {
    boolean changed =
        !members.voters().equals(now.voters()) || !members.listeners().equals(now.listeners());
    members = now;
    if (changed && !replaying) {
      LOG.info("the members are now {}, as of log index {}", text(now), now.index());
    }
  }

  private static String by(String principal) {
    return principal.isEmpty() ? "" : ", by " + principal;
  }

  private static String text(Membership members) {
    return members.listeners().isEmpty()
        ? members.voters().toString()
        : "%s and the listeners %s".formatted(members.voters(), members.listeners());
  }

  /** Describes an administrative change; returns empty for any other outcome. */
  static Optional<String> text(Envelope envelope, Outcome outcome, List<FieldChange> changes) {
    return switch (outcome) {
      // Applications create Redis keys by the million.
      case NamespaceOutcome.NamespacePut put
          when put.created() && RedisKeyService.isKey(put.namespace()) ->
          Optional.empty();
      case NamespaceOutcome.NamespacePut(NamespaceRecord namespace, boolean created)
          when !created ->
          changed(named(namespace.tenant(), namespace.name()), changes)
              .map(text -> "%s, generation %d".formatted(text, namespace.generation()));
      case NamespaceOutcome.NamespacePut(NamespaceRecord namespace, _) ->
          Optional.of(
              "%s was created: generation %d, %s"
                  .formatted(
                      named(namespace.tenant(), namespace.name()),
                      namespace.generation(),
                      rule(namespace)));
      case NamespaceOutcome.NamespaceDeleted(NamespaceRecord tombstone) ->
          Optional.of("%s was deleted".formatted(named(tombstone.tenant(), tombstone.name())));
      case LineOutcome.HighWaterMarkRaised raised -> text(envelope, raised);
      case IdempotentOutcome.Executed executed
          when !executed.replayed()
              && executed.stored().outcome() instanceof LineOutcome.HighWaterMarkRaised raised ->
          text(envelope, raised);
      case RegisterOutcome.Resumed(boolean wasHeld)
          when wasHeld && envelope.command() instanceof RegisterCommand.Resume resume ->
          Optional.of("%s was resumed".formatted(named(envelope.tenant(), resume.namespace())));
      case RegisterOutcome.Resumed(boolean wasHeld)
          when wasHeld && envelope.command() instanceof RestoreCommand.ResumeMatching resume ->
          Optional.of("the namespaces that match %s were resumed".formatted(resume.pattern()));
      case AccessOutcome.TenantStored stored ->
          changed("tenant " + stored.tenant().name(), changes);
      case AccessOutcome.AccessSet _ -> changed("access control", changes);
      case TokenOutcome.TokenIssuerStored stored ->
          changed("token issuer " + stored.tokenIssuer().name(), changes);
      case LimitOutcome.LimitsSet _ -> changed("a limit of the cluster", changes);
      case CompensationOutcome.DestinationPut put when !put.created() ->
          changed("destination %s of tenant %s".formatted(put.name(), envelope.tenant()), changes);
      case CompensationOutcome.DestinationPut(
              NamespaceName name,
              DestinationRecord destination,
              boolean _) ->
          Optional.of(
              "destination %s of tenant %s now sends compensations to %s"
                  .formatted(name, envelope.tenant(), destination.url()));
      case CompensationOutcome.DestinationDeleted(NamespaceName name) ->
          Optional.of("destination %s of tenant %s was deleted".formatted(name, envelope.tenant()));
      default -> Optional.empty();
    };
  }

  private static Optional<String> changed(String object, List<FieldChange> changes) {
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            changes.stream()
                .map(FieldChange::toString)
                .collect(Collectors.joining(", ", object + " was changed: ", "")));
  }

  private static Optional<String> text(Envelope envelope, LineOutcome.HighWaterMarkRaised raised) {
    // A series is left out, because it may identify a customer.
    return Optional.ofNullable(MovedMark.of(envelope.command()))
        .filter(_ -> raised.from() < raised.to())
        .map(line ->
            "the high-water mark of %s%s%s was raised from %d to %d"
                .formatted(
                    line.series().isEmpty() ? "" : "a series of ",
                    named(envelope.tenant(), line.namespace()),
                    line.label().equals(PeriodLabel.NONE) ? "" : " in period " + line.label(),
                    raised.from(),
                    raised.to()));
  }

  private static String named(TenantId tenant, NamespaceName name) {
    return tenant.equals(TenantId.DEFAULT)
        ? "namespace " + name
        : "namespace %s of tenant %s".formatted(name, tenant);
  }

  /** Summarizes the main settings of a namespace. The API returns the rest. */
  private static String rule(NamespaceRecord namespace) {
    SequenceRule sequence = namespace.rule().sequence();
    String kind = "kind " + namespace.rule().kind().name().toLowerCase(Locale.ROOT);
    if (sequence == null) {
      return kind;
    }
    String template = sequence.template();
    return "%s, mode %s, start %d, step %d%s, reset %s%s"
        .formatted(
            kind,
            sequence.mode().name().toLowerCase(Locale.ROOT),
            sequence.start(),
            sequence.step(),
            sequence.max() == SequenceRule.VALUE_MAX ? "" : ", max " + sequence.max(),
            sequence.periods().reset().toString().toLowerCase(Locale.ROOT),
            template == null ? "" : ", template " + template);
  }
}

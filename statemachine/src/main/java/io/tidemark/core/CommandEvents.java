package io.tidemark.core;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventChain.Actor;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.limit.LimitOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.transaction.TransactionEvents;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.Locale;

/**
 * Derives audit events from the outcomes of commands. It records changes made by users and
 * applications, not housekeeping such as clock reports.
 */
final class CommandEvents {

  private CommandEvents() {}

  /** Records the events of a successful command that changed the state. */
  static void recordEvents(
      Transition transition, Envelope envelope, Outcome outcome, List<FieldChange> changes) {
    IdEvents.endMinutesOccasionally(transition, envelope);
    Actor actor = EventRules.actor(transition, envelope);
    switch (outcome) {
      case NamespaceOutcome.NamespacePut o -> {
        NamespaceRecord namespace = o.namespace();
        EventText facts = new EventText().put("generation", namespace.generation());
        stored(transition, actor, "namespace", o.created(), namespace.name(), facts, changes);
      }
      case NamespaceOutcome.NamespaceDeleted o ->
          add(transition, actor, "namespace.deleted", o.tombstone().name(), new EventText());
      case LineOutcome.HighWaterMarkRaised o ->
          IdEvents.raised(transition, actor, envelope.command(), o);
      case LineOutcome.RangeReserved o
          when envelope.command() instanceof LineCommand.ReserveRange c ->
          IdEvents.reservedByNode(transition, envelope.tenant(), c.namespace(), o);
      case LineOutcome.RangeReserved o
          when envelope.command() instanceof LineCommand.CreateCounter c -> {
        NamespaceName name = c.put().namespace();
        if (IdEvents.lineOf(transition, envelope.tenant(), o).reservedTotal() == c.count()) {
          add(
              transition,
              actor,
              "namespace.created",
              name,
              new EventText().put("generation", o.generation()));
        }
        IdEvents.reservedByNode(transition, envelope.tenant(), name, o);
      }
      case SeriesOutcome o when envelope.command() instanceof SeriesCommand c ->
          IdEvents.series(transition, actor, c, o);
      case IncarnationOutcome.IncarnationRegistered o ->
          EventRules.started(transition, actor, envelope.proposer(), o.number());
      case AccessOutcome o -> access(transition, actor, envelope.command(), o, changes);
      case IdempotentOutcome.Executed o
          when !o.replayed()
              && o.stored().outcome() instanceof AccessOutcome stored
              && envelope.command() instanceof IdempotentCommand.Execute c ->
          access(transition, actor, c.command(), stored, changes);
      case IdempotentOutcome.Executed o when !o.replayed() ->
          IdEvents.idempotent(transition, actor, envelope.command(), o.stored().outcome());
      case IdempotentOutcome.RefBound o when !o.replayed() ->
          IdEvents.bound(transition, actor, envelope, o);
      case TransactionOutcome.TransactionStored o when !o.replayed() ->
          TransactionEvents.record(transition, actor, o.transaction());
      case CompensationOutcome o -> compensation(transition, actor, envelope.command(), o, changes);
      case LimitOutcome.LimitsSet(HistoryLimits limits) -> {
        EventText facts =
            new EventText()
                .put("documents", limits.documents())
                .put("transactions", limits.transactions())
                .put("idempotency_records", limits.idempotencyRecords());
        if (envelope.command() instanceof LimitCommand.SetLimits c && c.secondSpellings()) {
          facts.put("second_spellings", "allowed");
        }
        EventChain.addChange(
            transition,
            ofCluster(actor),
            "limits.changed",
            transition.cluster().clusterId(),
            facts,
            changes);
      }
      case LeaseOutcome.Leased o when !o.renewed() ->
          lease(transition, actor, "lease.acquired", envelope.command(), o.lease().token());
      case LeaseOutcome.Released o
          when o.wasHeld() && envelope.command() instanceof LeaseCommand.Release c ->
          lease(transition, actor, "lease.released", c, c.token());
      default -> {}
    }
  }

  /** Records final states and manual retries. Failed calls are retried and produce no event. */
  private static void compensation(
      Transition transition,
      Actor actor,
      Command command,
      CompensationOutcome outcome,
      List<FieldChange> changes) {
    switch (outcome) {
      case CompensationOutcome.CompensationStored o when !o.replayed() -> {
        CompensationState state = o.compensation().state();
        boolean ended = state.isOver() || state == CompensationState.DEAD;
        String action =
            command instanceof CompensationCommand.Retry
                ? "retried"
                : ended ? state.name().toLowerCase(Locale.ROOT) : "";
        if (!action.isEmpty()) {
          EventText facts = new EventText().put("transaction", o.compensation().transaction());
          add(transition, actor, "compensation." + action, o.key().id(), facts);
        }
      }
      case CompensationOutcome.CompensationStored ignored -> {}
      case CompensationOutcome.DestinationPut o ->
          stored(transition, actor, "destination", o.created(), o.name(), none(), changes);
      case CompensationOutcome.DestinationDeleted o ->
          add(transition, actor, "destination.deleted", o.name(), none());
    }
  }

  private static void lease(
      Transition transition, Actor actor, String action, Command command, long token) {
    NamespaceName name =
        switch (command) {
          case LeaseCommand.Acquire c -> c.lease();
          case LeaseCommand.Release c -> c.lease();
          default -> throw new BrokenInvariantException("%s leases nothing".formatted(command));
        };
    add(transition, actor, action, name, new EventText().put("token", token));
  }

  private static void access(
      Transition transition,
      Actor actor,
      Command command,
      AccessOutcome outcome,
      List<FieldChange> changes) {
    switch (outcome) {
      case AccessOutcome.ApiKeyStored o when command instanceof AccessCommand.ResetRootKey ->
          add(transition, actor, "access.reset", o.key().id(), none());
      case AccessOutcome.ApiKeyStored _ when command instanceof AccessCommand.ConfirmSecret -> {}
      case AccessOutcome.ApiKeyStored o -> {
        boolean created = command instanceof AccessCommand.CreateKey;
        EventText facts = created ? grants(o.key()) : none();
        add(transition, actor, created ? "key.created" : "key.rotated", o.key().id(), facts);
      }
      case AccessOutcome.ApiKeyUpdated o -> {
        EventText facts = o.followers() == 0 ? none() : none().put("followers", o.followers());
        stored(transition, actor, "key", false, o.key().id(), facts, changes);
      }
      case AccessOutcome.ApiKeyRevoked o -> add(transition, actor, "key.revoked", o.id(), none());
      case AccessOutcome.AccessSet o -> {
        EventText facts = new EventText();
        if (command instanceof AccessCommand.BootstrapAccess c
            && o.access().roots().contains(c.id())) {
          facts.put("root_key", c.id().value());
        }
        String mode = o.access().mode().name().toLowerCase(Locale.ROOT);
        EventChain.addChange(transition, actor, "access.changed", mode, facts, changes);
      }
      case AccessOutcome.TenantStored o -> {
        TenantId name = o.tenant().name();
        switch (command) {
          case TenantCommand.SetSuspended c ->
              add(
                  transition,
                  actor,
                  c.suspended() ? "tenant.suspended" : "tenant.resumed",
                  name,
                  none());
          case TenantCommand.Undelete _ -> add(transition, actor, "tenant.undeleted", name, none());
          default -> {
            // A root key may act in one tenant while it changes the quotas of another.
            boolean foreign =
                !actor.tenant().equals(name)
                    && transition.featureLevel() >= FeatureLevel.DESCRIBED_CHANGES;
            stored(
                transition,
                foreign ? ofCluster(actor) : actor,
                "tenant",
                o.created(),
                name,
                none(),
                changes);
          }
        }
      }
      case AccessOutcome.TenantDeleted o ->
          add(transition, actor, "tenant.deleted", o.tenant(), none());
      case TokenOutcome.TokenIssuerStored o ->
          stored(
              transition,
              actor,
              "token_issuer",
              o.created(),
              o.tokenIssuer().name(),
              claims(o.tokenIssuer().trusted().claims()),
              changes);
      case TokenOutcome.TokenIssuerDeleted o ->
          add(transition, actor, "token_issuer.deleted", o.name(), none());
      case AccessOutcome.ApiKeyUseNoted ignored -> {}
      case AccessOutcome.QuotaTaken ignored -> {}
      case TokenOutcome.SigningKeyRegistered ignored -> {}
    }
  }

  /** Leaves out the values, which can name people and could not be erased. */
  private static EventText claims(RequiredClaims claims) {
    return new EventText().putIfAny("claims", String.join(", ", claims.accepted().keySet()));
  }

  private static EventText grants(ApiKeyRecord key) {
    return new EventText()
        .put("grants", ObjectFields.text(key.terms().grants()))
        .put("ends", key.lifetime().endMillis());
  }

  private static Actor ofCluster(Actor actor) {
    return new Actor(TenantId.DEFAULT, actor.principal(), actor.requestId(), actor.clockMillis());
  }

  private static void stored(
      Transition transition,
      Actor actor,
      String subject,
      boolean created,
      Object object,
      EventText facts,
      List<FieldChange> changes) {
    if (created) {
      add(transition, actor, subject + ".created", object, facts);
    } else {
      EventChain.addChange(
          transition, actor, subject + ".changed", object.toString(), facts, changes);
    }
  }

  private static void add(
      Transition transition, Actor actor, String action, Object object, EventText facts) {
    EventChain.add(transition, actor, action, object.toString(), facts);
  }

  private static EventText none() {
    return new EventText();
  }
}

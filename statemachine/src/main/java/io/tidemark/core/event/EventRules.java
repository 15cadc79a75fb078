package io.tidemark.core.event;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventChain.Actor;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides event commands, and records the events of the cluster itself. The names of actions and
 * fields never change. Events contain only codes, names and numbers, because free text may have to
 * be erased.
 */
public final class EventRules {

  /** The principal of events that no caller triggered. */
  private static final String CLUSTER = "cluster";

  private EventRules() {}

  /** Records what a node observed, or erases a person. */
  public static Outcome decide(Transition transition, Envelope envelope, EventCommand command) {
    Actor actor = actor(transition, envelope);
    switch (command) {
      case EventCommand.RecordBackup ignored ->
          EventChain.add(
              transition, actor, "backup.taken", transition.cluster().clusterId(), node(envelope));
      case EventCommand.RecordPlaintextBackup ignored ->
          EventChain.add(
              transition,
              actor,
              "backup.taken",
              transition.cluster().clusterId(),
              node(envelope).put("format", "plaintext"));
      case EventCommand.RecordDenials c
          when c.refusals().size() > EventCommand.RecordDenials.GROUPS_MAX -> {
        return Rejected.of(RejectionReason.BAD_COMMAND, "too many refusals at once");
      }
      case EventCommand.RecordLeader c -> {
        if (c.term() < 1
            || c.term() > transition.position().term()
            || !EventCommand.RecordLeader.isCause(c.cause())) {
          return Rejected.of(
              RejectionReason.BAD_COMMAND,
              "a leader needs a term that has begun, and a code as its cause");
        }
        elected(transition, actor, c);
      }
      case EventCommand.ErasePerson c -> {
        if (!PersonRecord.isName(c.name())
            || transition.view().table(PersonRecord.TABLE).get(c.name()) == null) {
          return Rejected.of(
              RejectionReason.PERSON_NOT_FOUND,
              "no person has the pseudonym '%s'".formatted(c.name()));
        }
        transition.delete(PersonRecord.TABLE, c.name());
        EventChain.add(transition, actor, "person.erased", c.name(), new EventText());
      }
      case EventCommand.RecordDenials c ->
          c.refusals().forEach(refusal -> refused(transition, envelope, actor, refusal));
    }
    return new EventOutcome.Recorded();
  }

  /**
   * The first leader after a formation, a restore or the upgrade replaces none, and has no event.
   */
  private static void elected(Transition transition, Actor actor, EventCommand.RecordLeader next) {
    LeaderRecord former = LeaderRecord.of(transition.view());
    if (former != null && next.term() <= former.term()) {
      return;
    }
    transition.put(
        LeaderRecord.TABLE,
        OneRow.KEY,
        new LeaderRecord(transition.cluster().epoch(), next.term(), next.leader()));
    if (former != null) {
      EventText facts =
          new EventText()
              .put("from", former.node().value())
              .put("to", next.leader().value())
              .put("term", next.term())
              .put("cause", next.cause());
      EventChain.add(
          transition,
          new Actor(TenantId.DEFAULT, CLUSTER, "", actor.clockMillis()),
          "leader.changed",
          next.leader().value(),
          facts);
    }
  }

  private static void refused(
      Transition transition, Envelope envelope, Actor actor, EventCommand.DeniedRequests refusal) {
    String who = refusal.principal().isEmpty() ? "anonymous" : refusal.principal();
    EventChain.add(
        transition,
        new Actor(
            refusal.tenant(),
            PersonRecord.nameOf(transition, refusal.tenant(), who),
            "",
            actor.clockMillis()),
        "access.refused",
        refusal.namespace(),
        "refused",
        node(envelope).put("permission", refusal.permission()).put("count", refusal.count()));
  }

  private static EventText node(Envelope envelope) {
    return new EventText().put("node", envelope.proposer().value());
  }

  /** Records the start of a process that registered before the cluster kept events. */
  public static void startedEarlier(
      Transition transition, NodeName node, IncarnationNumber number) {
    Actor actor =
        new Actor(TenantId.DEFAULT, "node:" + node, "", transition.replicatedTimeMillis());
    started(transition, actor, node, number);
  }

  public static void started(
      Transition transition, Actor actor, NodeName node, IncarnationNumber number) {
    EventChain.add(
        transition,
        actor,
        "node.started",
        node.value(),
        new EventText().put("incarnation", number.value()));
  }

  /** Records that an operator raised the feature level. */
  public static void upgraded(Transition transition, Envelope envelope, int levelBefore) {
    Actor caller = actor(transition, envelope);
    EventChain.add(
        transition,
        new Actor(TenantId.DEFAULT, caller.principal(), envelope.requestId(), caller.clockMillis()),
        "cluster.upgraded",
        transition.cluster().clusterId(),
        new EventText().put("from", levelBefore).put("to", transition.featureLevel()));
  }

  /** Records a membership change. */
  public static void members(Transition transition, Membership members) {
    EventText facts =
        new EventText().putIfAny("listeners", joined(members.listeners().stream().toList()));
    EventChain.add(
        transition,
        ofCluster(transition, TenantId.DEFAULT),
        "members.changed",
        joined(members.voters().stream().toList()),
        facts);
  }

  /** Records a restore. The preceding events are those of the backed-up cluster. */
  public static void restored(Transition transition, ClusterRecord backup, long millis) {
    EventText facts =
        new EventText().put("from", backup.clusterId()).put("epoch", transition.cluster().epoch());
    EventChain.add(
        transition,
        new Actor(TenantId.DEFAULT, CLUSTER, "", millis),
        "cluster.restored",
        transition.cluster().clusterId(),
        facts);
  }

  private static String joined(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).collect(Collectors.joining(","));
  }

  /** Returns the originator of a command. A command without a request is the node's own. */
  public static Actor actor(Transition transition, Envelope envelope) {
    String principal =
        !envelope.principal().isEmpty()
            ? envelope.principal()
            : envelope.requestId().isEmpty() ? "node:" + envelope.proposer() : "anonymous";
    return new Actor(
        envelope.tenant(), principal, envelope.requestId(), transition.recordedMillis(envelope));
  }

  public static Actor ofCluster(Transition transition, TenantId tenant) {
    return new Actor(tenant, CLUSTER, "", transition.replicatedTimeMillis());
  }
}

package io.tidemark.core.incarnation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.SecondSpellings;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TimeWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Decides which process is a node's current incarnation. */
public final class IncarnationRules {

  /** How many incarnations of a node are kept for decoding IDs. */
  static final int KEPT_PER_NODE_MAX = 64;

  private static final int NONCE_LENGTH_MAX = 64;

  private IncarnationRules() {}

  public static Outcome register(
      Transition transition, Envelope envelope, IncarnationCommand.RegisterIncarnation command) {
    String nonce = command.processNonce();
    if (nonce.isEmpty() || nonce.length() > NONCE_LENGTH_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "a process nonce has 1 to 64 characters");
    }
    NodeName node = envelope.proposer();
    ReadableTable<IncarnationNumber, IncarnationRecord> incarnations =
        transition.view().table(IncarnationRecord.TABLE);
    List<IncarnationNumber> known = ofNode(incarnations, node);
    for (IncarnationNumber number : known) {
      IncarnationRecord incarnation = incarnations.get(number);
      if (incarnation != null && incarnation.processNonce().equals(nonce)) {
        return repeated(transition, envelope, number);
      }
    }
    if (!transition.hasIncarnationLeft()) {
      return exhausted();
    }
    for (int i = 0; i <= known.size() - KEPT_PER_NODE_MAX; i++) {
      transition.delete(IncarnationRecord.TABLE, known.get(i));
    }
    IncarnationNumber number = transition.takeIncarnation();
    IncarnationRecord incarnation =
        new IncarnationRecord(
            node,
            transition.replicatedTimeMillis(),
            nonce,
            TimeWindow.EMPTY,
            0,
            command.knownLevel());
    transition.put(IncarnationRecord.TABLE, number, incarnation);
    transition.makeCurrent(node, number);
    int levelBefore = transition.featureLevel();
    raiseFeatureLevel(transition);
    SecondSpellings.allowIfNew(transition, levelBefore);
    if (levelBefore < FeatureLevel.ENTRY_CLOCKS
        && transition.featureLevel() >= FeatureLevel.ENTRY_CLOCKS) {
      transition.reportClock(node, envelope.clockMillis()); // The entry's clocks apply now.
      if (levelBefore < EventRecord.TABLE.featureLevel()) {
        recordEarlierStarts(transition, node);
      }
    }
    transition.offerSecret(command.offer());
    return new IncarnationOutcome.IncarnationRegistered(number, transition.cluster().epoch());
  }

  /** Raises the feature level at an operator's or the leader's request. */
  public static Outcome finishUpgrade(
      Transition transition, Envelope envelope, IncarnationCommand.FinishUpgrade command) {
    if (command.level() > FeatureLevel.LATEST) {
      throw new LaterLevelException(command.level());
    }
    int levelBefore = transition.featureLevel();
    transition.raiseFeatureLevel(command.level());
    SecondSpellings.allowIfNew(transition, levelBefore);
    if (transition.isCurrent(envelope)) {
      transition.reportClock(envelope.proposer(), envelope.clockMillis());
    }
    if (transition.featureLevel() > levelBefore) {
      EventRules.upgraded(transition, envelope, levelBefore);
    }
    return new IncarnationOutcome.UpgradeFinished(levelBefore, transition.featureLevel());
  }

  /**
   * Raises the level to the highest one that the current processes of all voters support. The level
   * depends only on the log, so a listener or a downgraded voter may not support it.
   */
  private static void raiseFeatureLevel(Transition transition) {
    if (transition.voters().isEmpty()) {
      return;
    }
    int level = Integer.MAX_VALUE;
    for (NodeName voter : transition.voters()) {
      IncarnationRecord current =
          transition.view().table(IncarnationRecord.TABLE).get(transition.currentOf(voter));
      level = Math.min(level, current == null ? 0 : current.knownLevel());
    }
    if (level > FeatureLevel.LATEST) {
      throw new LaterLevelException(level);
    }
    transition.raiseFeatureLevel(level);
  }

  /**
   * Records the other founders' starts, because events are only enabled by the last registration.
   */
  private static void recordEarlierStarts(Transition transition, NodeName last) {
    transition.voters().stream()
        .filter(voter -> !voter.equals(last))
        .sorted(Comparator.comparing(transition::currentOf))
        .forEach(
            voter -> EventRules.startedEarlier(transition, voter, transition.currentOf(voter)));
  }

  public static Rejected exhausted() {
    return Rejected.of(
        RejectionReason.INCARNATIONS_EXHAUSTED,
        "all %d incarnation numbers are used; move to a new cluster"
            .formatted(IncarnationNumber.MAX));
  }

  public static Rejected notAMember(Transition transition, Envelope envelope) {
    return Rejected.of(
        RejectionReason.NOT_A_MEMBER,
        "node %s does not belong to cluster %s; add it as a new member with an empty directory"
            .formatted(envelope.proposer(), transition.cluster().clusterId()));
  }

  public static Rejected superseded(Transition transition, Envelope envelope) {
    return Rejected.of(
        RejectionReason.SUPERSEDED_INCARNATION,
        "incarnation %s of node %s is not its current one, %s; another process runs under this name"
            .formatted(
                envelope.incarnation(),
                envelope.proposer(),
                transition.currentOf(envelope.proposer())));
  }

  /** Handles a retried registration. A delayed one must not revive a superseded process. */
  private static Outcome repeated(
      Transition transition, Envelope envelope, IncarnationNumber number) {
    return number.equals(transition.currentOf(envelope.proposer()))
        ? new IncarnationOutcome.IncarnationRegistered(number, transition.cluster().epoch())
        : superseded(transition, envelope);
  }

  private static List<IncarnationNumber> ofNode(
      ReadableTable<IncarnationNumber, IncarnationRecord> incarnations, NodeName node) {
    List<IncarnationNumber> numbers = new ArrayList<>();
    incarnations.scanAll((number, incarnation) -> {
      if (incarnation.node().equals(node)) {
        numbers.add(number);
      }
      return true;
    });
    return numbers;
  }
}

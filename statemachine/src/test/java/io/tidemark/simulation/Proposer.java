package io.tidemark.simulation;

import io.tidemark.access.Principal;
import io.tidemark.core.CompositeCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gets a process's commands into the log. It batches them into entries and gives each entry a call
 * id. It retries under that id until it gets a reply or gives up, and checks the echo in the reply.
 */
final class Proposer {

  private static final int IN_FLIGHT_MAX = 3;
  private static final int BATCH_COMMANDS_MAX = 6;

  private record Proposed(Envelope envelope, OutcomeCallback callback) {}

  private record Batch(Logged.ClientCall call, Entry entry, List<Proposed> commands) {}

  private final World world;
  private final IssuingProcess process;
  private final long client;
  private final Deque<Proposed> queue = new ArrayDeque<>();
  private final Map<Logged.ClientCall, Batch> inFlight = new HashMap<>();
  private long lastCall;
  private long lastNonce;
  private boolean flushing;

  Proposer(World world, IssuingProcess process) {
    this.world = world;
    this.process = process;
    this.client = world.chance.anyLong();
  }

  /** Returns a nonce larger than all previous ones. */
  long nextNonce() {
    return ++lastNonce;
  }

  void propose(Command command, OutcomeCallback callback) {
    propose(command, nextNonce(), callback);
  }

  /**
   * Proposes a command with the given nonce. A retry reuses the nonce, because the command may have
   * been applied.
   */
  void propose(Command command, long nonce, OutcomeCallback callback) {
    enqueue(command, nonce, command.featureLevel(), TenantId.DEFAULT, "", "", callback);
  }

  /** Proposes a command that may need a higher feature level. */
  void proposeAtLevel(Command command, int featureLevel, OutcomeCallback callback) {
    enqueue(command, nextNonce(), featureLevel, TenantId.DEFAULT, "", "", callback);
  }

  /** Proposes a reservation that is granted only together with one from a second namespace. */
  void proposeBoth(
      LineCommand.ReserveRange command, NamespaceName second, OutcomeCallback callback) {
    String requestId = CompositeCommands.and(second);
    enqueue(
        command, nextNonce(), command.featureLevel(), TenantId.DEFAULT, "", requestId, callback);
  }

  /** Proposes a command on behalf of a caller in a tenant, without waiting for the outcome. */
  void proposeAs(Principal principal, TenantId tenant, Command command) {
    enqueue(
        command,
        nextNonce(),
        command.featureLevel(),
        tenant,
        principal.text(),
        "",
        OutcomeCallback.IGNORED);
  }

  private void enqueue(
      Command command,
      long nonce,
      int featureLevel,
      TenantId tenant,
      String principal,
      String requestId,
      OutcomeCallback callback) {
    Envelope envelope =
        new Envelope(
            process.member().name(),
            process.incarnation(),
            process.member().clock().wallMillis(),
            nonce,
            tenant,
            principal,
            requestId,
            featureLevel,
            command);
    queue.add(new Proposed(envelope, callback));
    if (!flushing) {
      flushing = true;
      process.later(1, this::flush);
    }
  }

  private void flush() {
    flushing = false;
    while (!queue.isEmpty() && inFlight.size() < IN_FLIGHT_MAX) {
      List<Proposed> commands = new ArrayList<>();
      while (!queue.isEmpty() && commands.size() < BATCH_COMMANDS_MAX) {
        commands.add(queue.remove());
      }
      List<Envelope> envelopes = commands.stream().map(Proposed::envelope).toList();
      long latestMillis = envelopes.stream().mapToLong(Envelope::clockMillis).max().orElseThrow();
      Entry entry = new Entry(envelopes, Map.of(), process.leadMillis(latestMillis));
      Batch batch = new Batch(nextCall(), entry, commands);
      inFlight.put(batch.call(), batch);
      world.trace.note("%s proposes %s %s", process, batch.call(), entry);
      send(batch);
      process.later(world.scenario.giveUpMillis(), () -> giveUp(batch));
    }
  }

  private Logged.ClientCall nextCall() {
    Logged.ClientCall last = new Logged.ClientCall(client, lastCall);
    Mutant mutant = world.scenario.mutant();
    boolean twice =
        (mutant == Mutant.CALL_ID_USED_TWICE
                || mutant == Mutant.CALL_ID_USED_TWICE_AND_ECHO_CHECKED)
            && lastCall > 0
            && !inFlight.containsKey(last)
            && world.chance.percent(20);
    return twice ? last : new Logged.ClientCall(client, ++lastCall);
  }

  private void send(Batch batch) {
    if (batch.equals(inFlight.get(batch.call()))) {
      world.raft.submit(process, batch.call(), batch.entry());
      process.later(world.chance.between(150L, 900L), () -> send(batch));
    }
  }

  private void giveUp(Batch batch) {
    if (inFlight.remove(batch.call(), batch)) {
      world.trace.note("%s gives up on %s", process, batch.call());
      world.raft.gaveUp(batch.call());
      batch.commands().forEach(proposed -> proposed.callback().unknown());
      flush();
    }
  }

  void onReplies(Logged.ClientCall call, List<Reply> replies) {
    Batch batch = inFlight.remove(call);
    if (batch == null) {
      world.coverage.saw(Happening.LATE_REPLY_IGNORED);
      return;
    }
    world.trace.note("%s receives the reply %s %s", process, call, replies);
    boolean trusting = world.scenario.mutant() == Mutant.CALL_ID_USED_TWICE;
    if (!trusting && !echoes(batch, replies)) {
      process.fault("the reply to " + call + " belongs to another call");
      return;
    }
    int callbacks = Math.min(replies.size(), batch.commands().size());
    for (int i = 0; i < callbacks && process.isAlive(); i++) {
      decide(batch.commands().get(i), replies.get(i));
    }
    flush();
  }

  private void decide(Proposed proposed, Reply reply) {
    process.updateReplicatedTime(reply.replicatedTimeMillis());
    if (reply.outcome() instanceof Outcome.Rejected rejected
        && rejected.reason() == RejectionReason.SUPERSEDED_INCARNATION) {
      process.superseded();
    } else if (reply.outcome() instanceof Outcome.Rejected rejected
        && rejected.reason() == RejectionReason.NOT_A_MEMBER) {
      process.removed();
    } else {
      proposed.callback().decided(reply.outcome());
    }
  }

  private static boolean echoes(Batch batch, List<Reply> replies) {
    if (replies.size() != batch.commands().size()) {
      return false;
    }
    for (int i = 0; i < replies.size(); i++) {
      Envelope envelope = batch.commands().get(i).envelope();
      if (replies.get(i).nonce() != envelope.nonce()
          || !replies.get(i).incarnation().equals(envelope.incarnation())) {
        return false;
      }
    }
    return true;
  }
}

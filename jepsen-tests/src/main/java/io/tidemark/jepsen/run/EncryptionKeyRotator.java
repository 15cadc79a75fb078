package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.EncryptionKeyChanges;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.MasterKeyFile;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.history.History;
import io.tidemark.jepsen.history.Operation;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An operator who rotates the data key and the master key in turn, whatever faults are active. Each
 * step follows from the cluster's status, so refusals, lost responses and restores need no special
 * handling. Used by one thread.
 */
final class EncryptionKeyRotator {
  private static final Duration STEP_PAUSE = Duration.ofMillis(500);
  private static final Duration FINISH_MAX = Duration.ofSeconds(90);

  private final Db db;
  private final MasterKeyFile keys;
  private final History history;
  private final SplittableRandom random;
  private final long enableAtNanos;
  private final Set<String> completed = new HashSet<>();
  private JsonNode lastStatus = object();
  private @Nullable Accepted accepted;
  private boolean masterIsNext;

  /** Enabling only once keeps it from repairing a restored cluster that came up in clear. */
  private boolean mayEnable;

  /** A change that the cluster has begun, and the keys that it leads to. */
  private record Accepted(String change, String keyIds) {}

  /**
   * @param clear whether the cluster was founded in clear
   * @param clearFor how long to wait before it enables encryption in that case
   */
  EncryptionKeyRotator(
      Db db, History history, SplittableRandom random, boolean clear, Duration clearFor) {
    this.db = db;
    this.keys = db.masterKeys();
    this.history = history;
    this.random = random;
    this.mayEnable = clear;
    this.enableAtNanos = history.now() + clearFor.toNanos();
  }

  /** Rotates while the condition holds, and then until both keys were rotated and all is done. */
  void run(BooleanSupplier running) {
    while (running.getAsBoolean()) {
      step(false);
      Db.pause(STEP_PAUSE);
    }
    long deadline = history.now() + FINISH_MAX.toNanos();
    while (!step(true) && history.now() < deadline) {
      Db.pause(STEP_PAUSE);
    }
    note(EncryptionKeyChanges.LAST_STATUS, lastStatus);
  }

  /** Returns whether it has finished. */
  private boolean step(boolean finishing) {
    Node node = db.nodes().get(random.nextInt(db.nodes().size()));
    CallResult read = node.client().get(Db.ENCRYPTION);
    if (!read.isOk()) {
      return false;
    }
    lastStatus = read.body();
    boolean enabled = lastStatus.path("enabled").asBoolean();
    mayEnable &= !enabled;
    if (!enabled) {
      if (mayEnable && (finishing || history.now() >= enableAtNanos)) {
        request(node.client(), "enable", object());
      }
    } else if (!lastStatus.path("master_key_id").asString().equals(keys.primaryId())) {
      rotate(node.client(), EncryptionKeyChanges.MASTER);
    } else if (lastStatus.path("complete").asBoolean()) {
      noteCompletion(finishing);
      if (finishing && completed.containsAll(EncryptionKeyChanges.ROTATIONS)) {
        return true;
      }
      if (masterIsNext && !keys.tryAddPrimary()) {
        return false;
      }
      rotate(node.client(), masterIsNext ? EncryptionKeyChanges.MASTER : EncryptionKeyChanges.DATA);
    }
    return false;
  }

  /** Only counts accepted requests, because a restore changes the keys too. */
  private void noteCompletion(boolean finishing) {
    int dropped = keys.dropFormer();
    if (accepted != null && accepted.keyIds().equals(keyIds(lastStatus))) {
      completed.add(accepted.change());
      masterIsNext = accepted.change().equals(EncryptionKeyChanges.DATA);
      note(
          EncryptionKeyChanges.COMPLETED,
          object()
              .put("change", accepted.change())
              .put("under_load", !finishing)
              .put("dropped_keys", dropped));
    }
    accepted = null;
  }

  private static String keyIds(JsonNode status) {
    return status.path("master_key_id").asString() + "/" + status.path("data_key_id").asString();
  }

  private void rotate(NodeClient client, String key) {
    request(client, "rotate", object().put("key", key));
  }

  private void request(NodeClient client, String action, ObjectNode body) {
    CallResult result = client.post(Db.ENCRYPTION + "/" + action, body.toString());
    if (result.isOk()) {
      accepted = new Accepted(body.path("key").asString(action), keyIds(result.body()));
    }
    note(
        EncryptionKeyChanges.REQUESTED,
        body.put("action", action).put("status", result.status()).put("error", result.error()));
  }

  private void note(String f, JsonNode value) {
    history.add(Operation.NEMESIS, Operation.Type.INFO, f, null, value);
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}

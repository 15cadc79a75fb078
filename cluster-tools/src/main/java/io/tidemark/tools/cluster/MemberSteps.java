package io.tidemark.tools.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The steps of a membership change. Each step is an idempotent request that is retried until it
 * completes, is rejected, or the wait expires. The reason for waiting goes to standard error.
 */
final class MemberSteps {

  private static final long PAUSE_MILLIS = 500;
  private static final String PATH = "/v1/cluster/members";
  private static final String NOT_READY = "member_not_ready";

  private final CommandSpec spec;
  private final ClientOptions client;
  private final LongSupplier nanos;
  private final long deadlineNanos;
  private String waitingFor = "";

  /** The result of a step. */
  sealed interface Ended {

    /**
     * The step completed.
     *
     * @param configurationIndex the index of the current Raft configuration
     */
    record Done(long configurationIndex) implements Ended {}

    /** The step failed and the reason has been printed. The command exits with this code. */
    record Failed(int exitCode) implements Ended {}
  }

  MemberSteps(CommandSpec spec, ClientOptions client, Duration wait, LongSupplier nanos) {
    this.spec = spec;
    this.client = client;
    this.nanos = nanos;
    this.deadlineNanos = nanos.getAsLong() + wait.toNanos();
  }

  /** Fetches the current members. On failure, prints the reason and returns null. */
  @Nullable ClusterRoster roster() {
    ApiResult result = client.call(ApiCall.get("/v1/cluster"));
    if (result instanceof ApiResult.Response response && response.succeeded()) {
      return ClusterRoster.of(response.text());
    }
    CommandOutput.print(spec, result);
    return null;
  }

  Ended add(String name, String address, boolean listener, long expectedIndex) {
    return send("POST", PATH, addition(name, address, listener), expectedIndex);
  }

  /**
   * Checks that a member could be added at another address, before it is removed. A leader that
   * supports moves refuses the addition only because the node is still a member, and says so.
   */
  Ended checkMove(String name, String address, boolean listener) {
    ApiResult result =
        client.call(
            new ApiCall("POST", PATH, addition(name, address, listener), "application/json", true));
    return result instanceof ApiResult.Response response
            && (response.succeeded()
                || json(response).path("detail").asText("").contains("tidemark member move"))
        ? new Ended.Done(-1)
        : new Ended.Failed(CommandOutput.print(spec, result));
  }

  private static String addition(String name, String address, boolean listener) {
    ObjectNode body = new JsonMapper().createObjectNode();
    return body.put("name", name)
        .put("raft_address", address)
        .put("role", role(listener))
        .toString();
  }

  Ended promote(String name, long expectedIndex) {
    return send("POST", PATH + "/" + name + "/promote", "{}", expectedIndex);
  }

  static String role(boolean listener) {
    return listener ? "listener" : "voter";
  }

  /**
   * @param address the new node's Raft address; null if it is already a listener
   */
  Ended replace(String name, String by, @Nullable String address, long expectedIndex) {
    ObjectNode body = new JsonMapper().createObjectNode();
    body.put("by", by);
    if (address != null) {
      body.put("raft_address", address);
    }
    return send("POST", PATH + "/" + name + "/replace", body.toString(), expectedIndex);
  }

  Ended remove(String name, long expectedIndex) {
    return send("DELETE", PATH + "/" + name, null, expectedIndex);
  }

  /** Drains a node. */
  Ended drain(String name) {
    return send("POST", PATH + "/" + name + "/drain", "{}");
  }

  private Ended send(String method, String path, @Nullable String body, long expectedIndex) {
    return send(method, path + "?configuration_index=" + expectedIndex, body);
  }

  private Ended send(String method, String path, @Nullable String body) {
    ApiCall call = new ApiCall(method, path, body, "application/json", true);
    while (true) {
      ApiResult result = client.call(call);
      if (!(result instanceof ApiResult.Response response)) {
        return new Ended.Failed(CommandOutput.print(spec, result));
      }
      JsonNode json = json(response);
      if (response.status() == 200) {
        return new Ended.Done(json.path("configuration_index").asLong());
      }
      boolean retry =
          response.status() == 202
              || json.path("code").asText("").equals(NOT_READY)
              || (response.status() == 503 && json.path("retryable").asBoolean());
      if (!retry || !waited(json.path("detail").asText("still in progress"))) {
        return new Ended.Failed(
            response.status() == 202 ? unfinished() : CommandOutput.print(spec, result));
      }
    }
  }

  private int unfinished() {
    return CommandOutput.fail(
        spec,
        Failure.of(
            ExitCode.OUTCOME_UNKNOWN,
            "the change did not finish within the wait and goes on; check with: tidemark"
                + " member list"));
  }

  /** Pauses before a retry and prints the reason if it changed. Returns false if time is up. */
  boolean waited(String reason) {
    boolean isNew = !reason.equals(waitingFor);
    waitingFor = reason;
    if (nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS) > deadlineNanos) {
      return false;
    }
    if (isNew) {
      PrintWriter err = spec.commandLine().getErr();
      err.println("waiting: " + reason);
      err.flush();
    }
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the latest reason for waiting, or an empty string if there was none. */
  String waitingFor() {
    return waitingFor;
  }

  private static JsonNode json(ApiResult.Response response) {
    JsonMapper mapper = new JsonMapper();
    try {
      return mapper.readTree(response.text());
    } catch (JsonProcessingException e) {
      return mapper.missingNode();
    }
  }
}

package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.history.History;
import io.tidemark.jepsen.history.Operation;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A single-threaded client of one node. After an operation with an unknown outcome it continues
 * under a new process number, because that operation may still be in flight.
 */
public final class Session {
  private final History history;
  private final Node node;
  private final Node elsewhere;
  private final SplittableRandom random;
  private final int processesStep;
  private int process;
  private Node lastNode;

  /**
   * Creates a session.
   *
   * @param elsewhere the node to retry on if there is no response
   * @param process the first process number
   * @param processesStep the number of sessions, added to the process number after an unknown
   *     outcome
   */
  public Session(
      History history,
      Node node,
      Node elsewhere,
      SplittableRandom random,
      int process,
      int processesStep) {
    this.history = history;
    this.node = node;
    this.elsewhere = elsewhere;
    this.random = random;
    this.process = process;
    this.processesStep = processesStep;
    this.lastNode = node;
  }

  /** Extracts an operation's result from a response. */
  public interface ResultReader {
    /** Returns the result, or null if the call had no effect or an unknown outcome. */
    @Nullable JsonNode of(CallResult reply);
  }

  /** Records an operation that is not a request to this session's node. */
  public void record(
      String f, Operation.Type type, String of, JsonNode value, @Nullable String error) {
    history.add(process, type, f, of, value, error);
    if (type == Operation.Type.INFO) {
      process += processesStep;
    }
  }

  /** Returns a generator derived from the run's seed. */
  public SplittableRandom random() {
    return random;
  }

  public Node node() {
    return node;
  }

  /** Returns the node that sent the last response: this session's node, or the retry target. */
  Node lastNode() {
    return lastNode;
  }

  /**
   * Makes a call and records it. If there is no response, retries once on another node, like a
   * client that tolerates duplicate execution.
   *
   * @param f the function name
   * @param request the arguments
   * @param call sends the request
   * @param reading extracts the result, also from HTTP error responses
   */
  public CallResult call(
      String f, JsonNode request, Function<NodeClient, CallResult> call, ResultReader reading) {
    CallResult reply = callOnce(node, f, request, call, reading);
    boolean noResponse = reply.conclusion() == Operation.Type.INFO && reply.status() == 0;
    return noResponse ? callOnce(elsewhere, f, request, call, reading) : reply;
  }

  private CallResult callOnce(
      Node of,
      String f,
      JsonNode request,
      Function<NodeClient, CallResult> call,
      ResultReader reading) {
    lastNode = of;
    history.add(process, Operation.Type.INVOKE, f, of.name(), request);
    CallResult reply = call.apply(of.service());
    JsonNode learnt = reading.of(reply);
    if (learnt != null) {
      history.add(process, Operation.Type.OK, f, of.name(), learnt);
      return reply;
    }
    // A success response without a readable result counts as no response.
    Operation.Type conclusion = reply.isOk() ? Operation.Type.INFO : reply.conclusion();
    String error = reply.error() == null ? "not understood: " + reply.body() : reply.error();
    history.add(process, conclusion, f, of.name(), request, error);
    if (conclusion == Operation.Type.INFO) {
      process += processesStep;
    }
    return reply;
  }
}

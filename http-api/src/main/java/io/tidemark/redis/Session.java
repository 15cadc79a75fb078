package io.tidemark.redis;

import io.tidemark.http.edge.RequestIds;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Requester;
import io.tidemark.redis.keyspace.Keyspace;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * The state of one connection: its credential, name, database and protocol version. The caller is
 * identified again whenever the access rules change. Confined to the connection's event loop.
 */
final class Session {

  private static final long NEVER = Long.MIN_VALUE;

  private final Admission admission;
  private final Keyspace keyspace;
  private final InetAddress from;
  private final RequestIds.Series requestIds;
  private final long id;
  private Credential credential;
  private long generation = NEVER;
  private RequestContext context = new RequestContext(Caller.ANYONE, "");
  private String name = "";
  private boolean resp3;
  private boolean otherDatabase;
  private boolean closing;
  private volatile boolean ended;

  /** Any command may be the first step of a change. */
  private final Requester requester = new Requester(Requester.Work.CHANGE, () -> ended);

  /**
   * Creates the state of a new connection.
   *
   * @param id unique within this process
   */
  Session(
      Admission admission,
      Keyspace keyspace,
      RequestIds.Series requestIds,
      InetAddress from,
      long id) {
    this.keyspace = keyspace;
    this.admission = admission;
    this.requestIds = requestIds;
    this.from = from;
    this.id = id;
    this.credential = new Credential(null, from);
  }

  long id() {
    return id;
  }

  /** Returns the id that identifies the next command in logs. */
  String nextRequestId() {
    return requestIds.next();
  }

  /** Returns the name that the client set; may be empty. */
  String name() {
    return name;
  }

  void setName(String chosen) {
    name = chosen;
  }

  /** Returns whether the connection uses RESP3 rather than RESP2. */
  boolean isResp3() {
    return resp3;
  }

  void setResp3(boolean version3) {
    resp3 = version3;
  }

  /** Returns whether the client's last {@code SELECT} was for a database that doesn't exist. */
  boolean wantsOtherDatabase() {
    return otherDatabase;
  }

  void setWantsOtherDatabase(boolean other) {
    otherDatabase = other;
  }

  Keyspace.Login login() {
    return new Keyspace.Login(credential, keyspace, requester);
  }

  /** Records that the connection has closed. */
  void end() {
    ended = true;
  }

  boolean hasEnded() {
    return ended;
  }

  /** Builds a credential with this connection's address, without applying it. */
  Credential credential(@Nullable String text) {
    return new Credential(text, from);
  }

  /** Uses this credential for all further commands. */
  void authenticate(Credential presented) {
    credential = presented;
    generation = NEVER;
  }

  /** Restores the state of a new connection. */
  void reset() {
    authenticate(credential(null));
    name = "";
    resp3 = false;
    otherDatabase = false;
  }

  /** Returns the caller's context, without a request id. */
  RequestContext context() {
    long now = admission.generation();
    if (generation != now) {
      Caller caller = admission.authenticateCached(credential);
      context = new RequestContext(caller == null ? Caller.pending(credential) : caller, "");
      generation = caller == null ? NEVER : now;
    }
    return context;
  }

  /** Returns whether the connection closes after the pending responses. */
  boolean isClosing() {
    return closing;
  }

  void closeAfterResponse() {
    closing = true;
  }

  /** Makes the client reconnect, and perhaps reach another node, if that could help. */
  void closeIfUnserved(Problem problem) {
    // A raise that a silent node hasn't confirmed has an unknown outcome, but this node is fine.
    boolean cutOff =
        problem.code() == Problem.Code.NO_QUORUM && problem.effect() == Problem.Effect.REFUSED;
    closing |= cutOff || problem.code() == Problem.Code.DRAINING;
  }

  /** Returns whether the connection must authenticate before it can run commands. */
  boolean needsAuthentication() {
    Caller caller = context().caller();
    return caller.pending() == null && !caller.open() && caller.isAnonymous();
  }
}

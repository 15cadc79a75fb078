package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.NodeServices;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the handshake, authentication and server information commands. Shared by all connections.
 */
final class ConnectionCommands {

  /** The Redis version reported to clients. Some clients refuse to work without one. */
  static final String REDIS_VERSION = "7.2.0";

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionCommands.class);

  private static final String SYNTAX_ERROR = "ERR syntax error";
  private static final String NO_DATABASE = "ERR DB index is out of range: ";
  private static final String USE_TENANT = "; use a tenant's API key for a separate keyspace";

  private final NodeServices node;
  private final WaitingRequests waiting;
  private final CommandLog commandLog;
  private final AtomicBoolean clusterClientLogged = new AtomicBoolean();

  ConnectionCommands(NodeServices node, WaitingRequests waiting, CommandLog commandLog) {
    this.node = node;
    this.waiting = waiting;
    this.commandLog = commandLog;
  }

  /**
   * Handles a command that has no key.
   *
   * @return null if the response is written; otherwise a stage whose result writes it and must run
   *     on the connection's event loop
   */
  @Nullable CompletionStage<Consumer<RespWriter>> handle(
      Session session, Verb verb, RedisCommand command, RespWriter out) {
    switch (verb) {
      case AUTH -> {
        return authenticate(
            session, command.text(command.size() - 1), writer -> writer.simpleString("OK"), out);
      }
      case HELLO -> {
        return hello(session, command, out);
      }
      case PING, ECHO -> checkHealth(session, command, out);
      case SELECT -> {
        session.setWantsOtherDatabase(false);
        out.simpleString("OK");
      }
      case CLIENT -> client(session, command, out);
      case INFO -> out.text(info());
      case COMMAND -> commandInfo(command, out);
      case CONFIG -> config(command, out);
      case RESET -> {
        session.reset();
        out.simpleString("RESET");
      }
      case QUIT -> {
        session.closeAfterResponse();
        out.simpleString("OK");
      }
      default -> throw new IllegalArgumentException(verb + " is about a key");
    }
    return null;
  }

  /**
   * Refuses a command before it runs or is queued. Some clients ignore the refusal of another
   * database, and would count in database 0, so their keys are refused too.
   */
  static void check(Session session, Verb verb, RedisCommand command)
      throws RefusedCommandException {
    if (verb == Verb.SELECT && !command.wordEquals(1, "0")) {
      throw new RefusedCommandException(NO_DATABASE + "there is only 0" + USE_TENANT);
    }
    if ((verb.isKeyCommand() || verb.isHashCommand()) && session.wantsOtherDatabase()) {
      throw new RefusedCommandException(
          NO_DATABASE + "this connection's SELECT was refused, so send SELECT 0" + USE_TENANT);
    }
    if (verb == Verb.CLIENT || verb == Verb.CONFIG) {
      checkSubcommand(verb, command);
    }
  }

  private static void checkSubcommand(Verb verb, RedisCommand command)
      throws RefusedCommandException {
    int arguments = command.size() - 2;
    boolean fits =
        switch (verb + " " + command.keyword(1)) {
          case "CLIENT GETNAME", "CLIENT ID" -> arguments == 0;
          case "CLIENT SETNAME" -> arguments == 1;
          case "CLIENT SETINFO", "CONFIG GET" -> arguments > 0;
          default ->
              throw new RefusedCommandException(
                  verb == Verb.CLIENT
                      ? "ERR unknown subcommand; there are CLIENT SETNAME, GETNAME, SETINFO and ID"
                      : "ERR unknown subcommand; a node is configured by its flags, environment"
                          + " variables and configuration file");
        };
    if (!fits) {
      throw new RefusedCommandException(verb.arityError());
    }
  }

  /** Clients read {@code databases} to refuse another database themselves. */
  private static void config(RedisCommand command, RespWriter out) {
    if (IntStream.range(2, command.size())
        .anyMatch(i -> command.wordEquals(i, "DATABASES") || command.wordEquals(i, "*"))) {
      out.map(1);
      out.text("databases");
      out.text("1");
    } else {
      out.map(0);
    }
  }

  /**
   * Clients and proxies choose a node by these commands. A failed check isn't logged or counted as
   * a refused command.
   */
  private void checkHealth(Session session, RedisCommand command, RespWriter out) {
    Problem problem = node.reasonToLeave();
    if (problem != null) {
      session.closeIfUnserved(problem);
      out.error(ErrorText.of(problem));
    } else if (command.size() == 2) {
      out.text(command.bytes(1));
    } else {
      out.simpleString("PONG");
    }
  }

  /** Logs the first client in cluster mode, because some hide the error and report a timeout. */
  void noteClusterClient(SocketAddress from) {
    if (!clusterClientLogged.getAndSet(true)) {
      LOG.warn(
          "the Redis client at {} sent CLUSTER, but there is no cluster mode; if it can't connect,"
              + " configure it for a single server",
          from);
    }
  }

  boolean isStarting() {
    Problem problem = node.outOfService();
    return problem != null && problem.code() == Problem.Code.NOT_READY;
  }

  /** Returns the error for a command that requires authentication first. */
  String authenticationError(Session session, Verb verb) {
    Problem problem = node.outOfService();
    if (problem != null && problem.code() == Problem.Code.NOT_READY) {
      return ErrorText.of(problem); // The node has not loaded the access rules yet.
    }
    return refused(session, verb, session.context().caller());
  }

  /** Records an authentication failure in the same places as HTTP does, and returns the error. */
  private String refused(Session session, Verb verb, Caller unauthenticated) {
    Problem refusal =
        Objects.requireNonNull(
            node.admission().refusal(unauthenticated, Permission.ISSUE, null),
            "an unauthenticated caller was allowed to issue");
    return commandLog.refused(commandLog.begin(session, verb.name()), session, 1, refusal);
  }

  private @Nullable CompletionStage<Consumer<RespWriter>> hello(
      Session session, RedisCommand command, RespWriter out) {
    boolean resp3 = command.wordEquals(1, "3");
    if (command.size() > 1 && !resp3 && !command.wordEquals(1, "2")) {
      out.error("NOPROTO unsupported protocol version");
      return null;
    }
    String secret = null;
    String name = null;
    int next = 2;
    while (next < command.size()) {
      if (command.wordEquals(next, "AUTH") && next + 2 < command.size()) {
        secret = command.text(next + 2);
        next += 3;
      } else if (command.wordEquals(next, "SETNAME") && next + 1 < command.size()) {
        name = command.text(next + 1);
        next += 2;
      } else {
        out.error(SYNTAX_ERROR + " in HELLO");
        return null;
      }
    }
    String clientName = name;
    Consumer<RespWriter> greeting =
        writer -> {
          if (session.needsAuthentication()) {
            writer.error(authenticationError(session, Verb.HELLO));
            return;
          }
          if (command.size() > 1) {
            session.setResp3(resp3);
          }
          if (clientName != null) {
            session.setName(clientName);
          }
          greet(session, writer.withProtocol(session.isResp3()));
        };
    if (secret != null) {
      return authenticate(session, secret, greeting, out);
    }
    greeting.accept(out);
    return null;
  }

  private static void greet(Session session, RespWriter out) {
    out.map(7);
    out.text("server");
    out.text("redis");
    out.text("version");
    out.text(REDIS_VERSION);
    out.text("proto");
    out.number(session.isResp3() ? 3 : 2);
    out.text("id");
    out.number(session.id());
    out.text("mode");
    out.text("standalone");
    out.text("role");
    out.text("master");
    out.text("modules");
    out.array(0);
  }

  /** Verifies a credential and, if it is valid, authenticates the connection with it. */
  private @Nullable CompletionStage<Consumer<RespWriter>> authenticate(
      Session session, String secret, Consumer<RespWriter> onSuccess, RespWriter out) {
    Credential credential = session.credential(secret);
    if (secret.length() > ServerLimits.HEADERS_BYTES_MAX) {
      String fault = "the credential is too long to be valid";
      Caller unauthenticated = Caller.unknown(false, fault, credential.from().getHostAddress());
      out.error(refused(session, Verb.AUTH, unauthenticated));
      return null;
    }
    Caller known = node.admission().authenticateCached(credential);
    if (known != null) {
      completeAuthentication(session, credential, Result.of(known), onSuccess, out);
      return null;
    }
    return waiting
        .run(
            Claim.blocking(Caller.pending(credential)),
            session.login().requester(),
            () -> node.admission().authenticate(credential),
            Result::<Caller>failure)
        .thenApply(
            result -> late -> completeAuthentication(session, credential, result, onSuccess, late));
  }

  private void completeAuthentication(
      Session session,
      Credential credential,
      Result<Caller> result,
      Consumer<RespWriter> onSuccess,
      RespWriter out) {
    switch (result) {
      case Result.Failure<Caller>(Problem problem) ->
          out.error(
              commandLog.refused(commandLog.begin(session, Verb.AUTH.name()), session, 1, problem));
      case Result.Success<Caller>(Caller caller) -> {
        // As with HTTP, an invalid credential is tolerated while access is open.
        if (caller.fault().isEmpty() || caller.open()) {
          session.authenticate(credential);
          onSuccess.accept(out);
        } else {
          out.error(refused(session, Verb.AUTH, caller));
        }
      }
    }
  }

  private static void client(Session session, RedisCommand command, RespWriter out) {
    switch (command.keyword(1)) {
      case "SETNAME" -> {
        if (command.text(2).chars().allMatch(c -> c >= '!' && c <= '~')) {
          session.setName(command.text(2));
          out.simpleString("OK");
        } else {
          out.error("ERR Client names cannot contain spaces, newlines or special characters.");
        }
      }
      case "GETNAME" -> {
        if (session.name().isEmpty()) {
          out.nil();
        } else {
          out.text(session.name());
        }
      }
      case "ID" -> out.number(session.id());
      default -> out.simpleString("OK"); // SETINFO
    }
  }

  /**
   * Handles {@code COMMAND} with an empty list. Clients use it only for extras such as completion.
   */
  private static void commandInfo(RedisCommand command, RespWriter out) {
    if (command.wordEquals(1, "COUNT")) {
      out.number(Verb.values().length);
    } else if (command.wordEquals(1, "DOCS")) {
      out.map(0);
    } else {
      out.array(0);
    }
  }

  /** Builds the {@code INFO} text. Some clients wait until it reports that loading has finished. */
  private String info() {
    boolean serves = node.outOfService() == null;
    return """
    # Server
    redis_version:%s
    server_name:tidemark
    redis_mode:standalone
    # Persistence
    loading:%d
    # Replication
    role:master
    connected_slaves:0
    # Cluster
    cluster_enabled:0
    """
        .formatted(REDIS_VERSION, serves ? 0 : 1)
        .replace("\n", "\r\n");
  }
}

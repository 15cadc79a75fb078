package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.http.edge.ServerBounds;
import io.tidemark.http.edge.WaitingCalls;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Caller;
import io.tidemark.node.service.Credential;
import io.tidemark.node.service.NodeServices;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.ServingNode;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What clients say when they connect, and what people ask a server about. For all connections. */
final class ConnectionCommands {

  /** The version whose commands and answers clients may expect; some refuse to work without one. */
  static final String REDIS_VERSION = "7.2.0";

  private static final String SYNTAX_ERROR = "ERR syntax error";

  private final NodeServices node;
  private final WaitingCalls waitingCalls;
  private final Journal journal;

  ConnectionCommands(NodeServices node, WaitingCalls waitingCalls, Journal journal) {
    this.node = node;
    this.waitingCalls = waitingCalls;
    this.journal = journal;
  }

  /**
   * Answers a command that has nothing to do with keys.
   *
   * @return null if it was answered; else writes the answer, on the connection's event loop
   */
  @Nullable CompletionStage<Consumer<AnswerWriter>> answer(
      Session session, Verb verb, Received command, AnswerWriter out) {
    switch (verb) {
      case AUTH -> {
        return show(session, command.text(command.size() - 1), answer -> answer.word("OK"), out);
      }
      case HELLO -> {
        return hello(session, command, out);
      }
      case PING -> {
        if (command.size() == 2) {
          out.text(command.bytes(1));
        } else {
          out.word("PONG");
        }
      }
      case ECHO -> out.text(command.bytes(1));
      case SELECT -> {
        if (command.says(1, "0")) {
          out.word("OK");
        } else {
          out.error(
              "ERR DB index is out of range: there is only 0; a tenant's key leads to others");
        }
      }
      case CLIENT -> client(session, command, out);
      case INFO -> out.text(info());
      case COMMAND -> about(command, out);
      case CONFIG -> {
        if (command.says(1, "GET")) {
          out.pairs(0);
        } else {
          out.error("ERR a node is configured by its flags, variables and file");
        }
      }
      case RESET -> {
        session.reset();
        out.word("RESET");
      }
      case QUIT -> {
        session.leave();
        out.word("OK");
      }
      default -> throw new IllegalArgumentException(verb + " is about a key");
    }
    return null;
  }

  boolean isStarting() {
    return node.serving() instanceof Answer.Denied<ServingNode>(Problem problem)
        && problem.code() == Problem.Code.NOT_READY;
  }

  /** What to tell a connection that must show a key before this command. */
  String shut(Session session, Verb verb) {
    if (node.serving() instanceof Answer.Denied<ServingNode>(Problem problem)
        && problem.code() == Problem.Code.NOT_READY) {
      return ErrorText.of(problem); // It can't tell yet who may do what.
    }
    return refused(session, verb, session.context().caller());
  }

  /** Has the refusal of somebody who shows nothing that counts told wherever HTTP tells it. */
  private String refused(Session session, Verb verb, Caller nobody) {
    Problem refusal =
        Objects.requireNonNull(
            node.admission().refusal(nobody, Permission.ISSUE, null), "nobody may issue");
    return journal.refused(journal.begin(session, verb.name()), session, 1, refusal);
  }

  private @Nullable CompletionStage<Consumer<AnswerWriter>> hello(
      Session session, Received command, AnswerWriter out) {
    boolean latest = command.says(1, "3");
    if (command.size() > 1 && !latest && !command.says(1, "2")) {
      out.error("NOPROTO unsupported protocol version");
      return null;
    }
    String secret = null;
    String name = null;
    int next = 2;
    while (next < command.size()) {
      if (command.says(next, "AUTH") && next + 2 < command.size()) {
        secret = command.text(next + 2);
        next += 3;
      } else if (command.says(next, "SETNAME") && next + 1 < command.size()) {
        name = command.text(next + 1);
        next += 2;
      } else {
        out.error(SYNTAX_ERROR + " in HELLO");
        return null;
      }
    }
    String called = name;
    Consumer<AnswerWriter> greeting =
        answer -> {
          if (session.isShut()) {
            answer.error(shut(session, Verb.HELLO));
            return;
          }
          if (command.size() > 1) {
            session.speak(latest);
          }
          if (called != null) {
            session.call(called);
          }
          greet(session, answer.speaking(session.isLatest()));
        };
    if (secret != null) {
      return show(session, secret, greeting, out);
    }
    greeting.accept(out);
    return null;
  }

  private static void greet(Session session, AnswerWriter out) {
    out.pairs(7);
    out.text("server");
    out.text("redis");
    out.text("version");
    out.text(REDIS_VERSION);
    out.text("proto");
    out.number(session.isLatest() ? 3 : 2);
    out.text("id");
    out.number(session.id());
    out.text("mode");
    out.text("standalone");
    out.text("role");
    out.text("master");
    out.text("modules");
    out.list(0);
  }

  /** Judges a credential, and has the connection show it if it counts. */
  private @Nullable CompletionStage<Consumer<AnswerWriter>> show(
      Session session, String secret, Consumer<AnswerWriter> shown, AnswerWriter out) {
    Credential credential = session.credential(secret);
    if (secret.length() > ServerBounds.HEADERS_BYTES_MAX) {
      String fault = "the credential is longer than any that counts";
      Caller nobody = Caller.unknown(false, fault, credential.from().getHostAddress());
      out.error(refused(session, Verb.AUTH, nobody));
      return null;
    }
    Caller known = node.admission().known(credential);
    if (known != null) {
      judge(session, credential, Answer.of(known), shown, out);
      return null;
    }
    return waitingCalls
        .run(() -> node.admission().identify(credential), Answer::<Caller>denied)
        .thenApply(answer -> late -> judge(session, credential, answer, shown, late));
  }

  private void judge(
      Session session,
      Credential credential,
      Answer<Caller> answer,
      Consumer<AnswerWriter> shown,
      AnswerWriter out) {
    switch (answer) {
      case Answer.Denied<Caller>(Problem problem) ->
          out.error(journal.refused(journal.begin(session, Verb.AUTH.name()), session, 1, problem));
      case Answer.Granted<Caller>(Caller caller) -> {
        // While access is open a wrong one does no harm, as over HTTP.
        if (caller.fault().isEmpty() || caller.open()) {
          session.show(credential);
          shown.accept(out);
        } else {
          out.error(refused(session, Verb.AUTH, caller));
        }
      }
    }
  }

  private static void client(Session session, Received command, AnswerWriter out) {
    switch (command.text(1).toUpperCase(Locale.ROOT)) {
      case "SETNAME" -> {
        session.call(command.size() > 2 ? command.text(2) : "");
        out.word("OK");
      }
      case "GETNAME" -> {
        if (session.name().isEmpty()) {
          out.nothing();
        } else {
          out.text(session.name());
        }
      }
      case "SETINFO" -> out.word("OK");
      case "ID" -> out.number(session.id());
      default ->
          out.error("ERR unknown subcommand; there are CLIENT SETNAME, GETNAME, SETINFO and ID");
    }
  }

  /** Clients that ask for the commands, to complete them for people say, do without. */
  private static void about(Received command, AnswerWriter out) {
    if (command.says(1, "COUNT")) {
      out.number(Verb.values().length);
    } else if (command.says(1, "DOCS")) {
      out.pairs(0);
    } else {
      out.list(0);
    }
  }

  /** Some clients wait until nothing is loaded any more. */
  private String info() {
    boolean serves = node.serving() instanceof Answer.Granted<ServingNode>;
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
    """
        .formatted(REDIS_VERSION, serves ? 0 : 1)
        .replace("\n", "\r\n");
  }
}

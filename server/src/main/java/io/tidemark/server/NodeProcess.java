package io.tidemark.server;

import io.tidemark.core.value.NodeName;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.server.command.ExitCode;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What the processes of voters and issuers share: logging, tracing, signals and their flags. */
final class NodeProcess {
  /** Read by logback.xml. */
  static final String LOG_LEVEL_PROPERTY = "tidemark.log.level";

  static final String LOG_REQUESTS_PROPERTY = "tidemark.log.requests";
  private static final String LOG_FORMAT_PROPERTY = "tidemark.log.format";
  private static final String JSON_APPENDER = "-json";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      defaultValue = "${env:TIDEMARK_LOG:-INFO}",
      description = "One of ${COMPLETION-CANDIDATES} (TIDEMARK_LOG; default: INFO).")
  private LogLevel logLevel = LogLevel.INFO;

  @Option(
      names = "--log-requests",
      arity = "0..1",
      fallbackValue = "true",
      defaultValue = "${env:TIDEMARK_LOG_REQUESTS:-false}",
      paramLabel = "true|false",
      description =
          "Log every request with its status, time and id (TIDEMARK_LOG_REQUESTS; default: false).")
  private boolean logRequests;

  @Option(
      names = "--log-format",
      paramLabel = "FORMAT",
      defaultValue = "${env:TIDEMARK_LOG_FORMAT:-TEXT}",
      description =
          "One of ${COMPLETION-CANDIDATES}; JSON writes one object per line"
              + " (TIDEMARK_LOG_FORMAT; default: TEXT).")
  private LogFormat logFormat = LogFormat.TEXT;

  @Option(
      names = "--traces-to",
      defaultValue = "${env:TIDEMARK_TRACES_TO}",
      paramLabel = "URL",
      description =
          "Add this node's spans to its callers' traces, and send them to this OpenTelemetry"
              + " collector, such as http://localhost:4318 (TIDEMARK_TRACES_TO; default: off).")
  private @Nullable URI tracesTo;

  @Option(names = "--exit-on-stdin-close", hidden = true)
  private boolean exitOnStdinClose;

  enum LogLevel {
    ERROR,
    WARN,
    INFO,
    DEBUG,
    TRACE
  }

  enum LogFormat {
    TEXT,
    JSON
  }

  /** Runs a node until it receives a stop signal, and returns the exit code. */
  int run(NodeName name, NodeLimits limits, @Nullable Path outboundCaFile, MemberRun.Launch start)
      throws InterruptedException {
    CoreDumps.omitMemory();
    LogQueue.use();
    System.setProperty(LOG_LEVEL_PROPERTY, logLevel.name());
    if (logRequests) {
      System.setProperty(LOG_REQUESTS_PROPERTY, LogLevel.DEBUG.name());
    }
    if (logFormat == LogFormat.JSON) {
      System.setProperty(LOG_FORMAT_PROPERTY, JSON_APPENDER);
    }
    if (tracesTo != null) {
      if (!TraceExport.isCollector(tracesTo)) {
        return refuse(
            ExitCode.USAGE.code(),
            List.of("--traces-to must be a URL like http://localhost:4318, without a user"));
      }
      AccessLog.trace(
          TraceExport.started(
              tracesTo, System.getenv(), name.value(), new OutboundTrust(outboundCaFile)));
    }
    Runtime runtime = Runtime.getRuntime();
    if (exitOnStdinClose) {
      StdinWatch.start(System.in, () -> runtime.halt(ExitCode.FAILED.code()));
    }
    try {
      return new MemberRun(
              code -> {
                LogQueue.end();
                runtime.halt(code);
              })
          .run(name, limits.get(Limit.DRAIN_MILLIS_MAX), start)
          .code();
    } catch (StartRefusedException e) {
      LogQueue.end();
      return refuse(e.kind().exitCode(), List.of(String.valueOf(e.getMessage())));
    }
  }

  int refuse(int exitCode, List<String> reasons) {
    say(reasons);
    return exitCode;
  }

  void say(List<String> lines) {
    PrintWriter err = spec.commandLine().getErr();
    lines.forEach(line -> err.println(spec.qualifiedName() + ": " + line));
    err.flush();
  }
}

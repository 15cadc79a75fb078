package io.tidemark.tools.server;

import io.tidemark.http.edge.AccessLog;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.identity.StartRefusedException;
import io.tidemark.node.outbound.OutboundTrust;
import io.tidemark.tools.client.ExitCode;
import io.tidemark.tools.config.NodeOptions;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs one member in the foreground. */
@Command(
    name = "server",
    description = {
      "Run a cluster node in the foreground.",
      "SIGTERM drains the node, which then exits with code 0. Settings can also come"
          + " from environment variables (TIDEMARK_DATA_DIR) or a YAML file (data_dir). Flags"
          + " override variables, which override the file."
    },
    footer = {
      "",
      "Example:",
      "  tidemark server --name n1 --data-dir /var/lib/tidemark --http 127.0.0.1:8080 \\",
      "    --peers n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400"
    })
public final class ServerCommand implements Callable<Integer> {
  /** Read by logback.xml. */
  private static final String LOG_LEVEL_PROPERTY = "tidemark.log.level";

  private static final String LOG_REQUESTS_PROPERTY = "tidemark.log.requests";
  private static final String LOG_FORMAT_PROPERTY = "tidemark.log.format";
  private static final String JSON_APPENDER = "-json";

  private final Member.Start start;
  private final Map<String, String> environment;

  @Spec private CommandSpec spec;

  @Mixin private NodeOptions node;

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

  public ServerCommand(Member.Start start, Map<String, String> environment) {
    this.start = start;
    this.environment = environment;
  }

  @Override
  public Integer call() throws InterruptedException {
    return switch (node.report(environment).loaded()) {
      case LoadedConfig.Refused(List<String> faults) -> refuse(ExitCode.USAGE.code(), faults);
      case LoadedConfig.Valid(NodeConfig valid, List<String> warnings) -> {
        say(warnings);
        yield run(valid);
      }
    };
  }

  private int run(NodeConfig valid) throws InterruptedException {
    Umask.restrict();
    if (valid.masterKeys().file() != null || valid.masterKeys().command() != null) {
      HeapDumps.disableImageDefault();
    }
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
              tracesTo, valid.name().value(), new OutboundTrust(valid.outboundCaFile())));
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
          .run(valid, start)
          .code();
    } catch (StartRefusedException e) {
      LogQueue.end();
      return refuse(e.kind().exitCode(), List.of(String.valueOf(e.getMessage())));
    }
  }

  private int refuse(int exitCode, List<String> reasons) {
    say(reasons);
    return exitCode;
  }

  private void say(List<String> lines) {
    PrintWriter err = spec.commandLine().getErr();
    lines.forEach(line -> err.println("tidemark server: " + line));
    err.flush();
  }
}

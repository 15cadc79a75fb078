package io.tidemark.server;

import java.util.Map;

/** Sets up the process of another command than {@code server} that runs a node within itself. */
public final class EmbeddedProcess {

  private EmbeddedProcess() {}

  /** Call before anything is logged. Only warnings are, unless TIDEMARK_LOG says otherwise. */
  public static void prepare(Map<String, String> environment) {
    CoreDumps.omitMemory();
    Umask.restrict();
    LogQueue.use();
    String level = environment.getOrDefault("TIDEMARK_LOG", "");
    if (!level.isEmpty()) {
      System.setProperty(NodeProcess.LOG_LEVEL_PROPERTY, level);
    }
    if (Boolean.parseBoolean(environment.get("TIDEMARK_LOG_REQUESTS"))) {
      System.setProperty(NodeProcess.LOG_REQUESTS_PROPERTY, NodeProcess.LogLevel.DEBUG.name());
    }
  }

  /** Writes the rest of the log, and ends the process without running shutdown hooks. */
  public static void halt(int exitCode) {
    LogQueue.end();
    Runtime.getRuntime().halt(exitCode);
  }
}

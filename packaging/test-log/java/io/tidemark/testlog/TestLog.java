package io.tidemark.testlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Sends standard error, where the tests log, to the file that the property {@code
 * tidemark.test.log} names. After a failure, it prints what was logged during that test.
 */
public final class TestLog implements TestExecutionListener {
  private static final int SHOWN_BYTES_MAX = 32 << 10;

  private final Path file = Path.of(System.getProperty("tidemark.test.log"));
  private final PrintStream console = System.err;
  private final Map<TestIdentifier, Long> startOffsets = new ConcurrentHashMap<>();

  /** The file stays open, because shutdown hooks log too. */
  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    try {
      System.setErr(new PrintStream(new FileOutputStream(file.toFile()), true, UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    startOffsets.put(test, file.toFile().length());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    long start = startOffsets.remove(test);
    if (result.getStatus() != Status.FAILED) {
      return;
    }
    String logged = readSince(start);
    if (!logged.isEmpty()) {
      console.printf(
          "%s failed. It and the tests beside it logged:%n%sThe whole log is in %s%n",
          test.getDisplayName(), logged, file);
    }
  }

  private String readSince(long offset) {
    long start = Math.max(offset, file.toFile().length() - SHOWN_BYTES_MAX);
    try (InputStream log = Files.newInputStream(file)) {
      log.skipNBytes(start);
      return (start > offset ? "..." : "") + new String(log.readNBytes(SHOWN_BYTES_MAX), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.tidemark.node.support.objectstore.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.node.support.objectstore.ArchiveLocation.Bucket;
import io.tidemark.node.support.objectstore.ObjectStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;

/**
 * A JVM that lists a bucket on request. The SDK reads the environment and the home directory, so
 * this JVM has its own. It resolves no name but localhost, and has no instance metadata service.
 */
final class StoreProcess implements AutoCloseable {
  static final String LISTED = "listed";

  private static final String RESULT = "result: ";
  private static final String THREADS = "threads";
  private static final String THREAD_OF_STORE = "(tidemark-archive|sdk|idle-connection)-.*";

  private final Process process;

  StoreProcess(Path home, Path caFile, Map<String, String> environment) throws IOException {
    Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost\n");
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Djdk.net.hosts.file=" + hosts,
            "-Duser.home=" + home,
            "-cp",
            System.getProperty("java.class.path"),
            StoreProcess.class.getName(),
            caFile.toString());
    builder.environment().clear();
    builder.environment().put("HOME", home.toString());
    builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    builder.environment().putAll(environment);
    process = builder.redirectErrorStream(true).start();
  }

  /**
   * Opens a store in the region eu-north-1, and returns {@link #LISTED} or the failure.
   *
   * @param properties system properties for this store only, as KEY=VALUE
   */
  String list(String endpoint, String... properties) throws IOException {
    return request(endpoint + " " + String.join(" ", properties));
  }

  /** Returns the name of a thread that outlives the closed stores, or else an empty string. */
  String leakedThread() throws IOException {
    return request(THREADS);
  }

  private String request(String request) throws IOException {
    process.outputWriter(UTF_8).append(request + "\n").flush();
    StringBuilder log = new StringBuilder();
    for (String line; (line = process.inputReader(UTF_8).readLine()) != null; ) {
      if (line.startsWith(RESULT)) {
        return line.substring(RESULT.length());
      }
      log.append(line).append('\n');
    }
    throw new IOException("the process has exited:\n" + log);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    Properties initial = System.getProperties();
    for (String line; (line = requests.readLine()) != null; ) {
      if (line.equals(THREADS)) {
        System.out.println(RESULT + awaitThreadsOfStores());
        continue;
      }
      String[] words = line.strip().split(" ", -1);
      System.setProperties((Properties) initial.clone());
      for (int i = 1; i < words.length; i++) {
        String[] property = words[i].split("=", 2);
        System.setProperty(property[0], property[1]);
      }
      Bucket bucket =
          new Bucket("bucket", "", URI.create(words[0]), "eu-north-1", Path.of(arguments[0]));
      try (ObjectStore store = bucket.open()) {
        var _ = store.list("segments/", "", 1);
        System.out.println(RESULT + LISTED);
      } catch (IOException e) {
        System.out.println(RESULT + e.getMessage());
      }
    }
  }

  private static String awaitThreadsOfStores() throws InterruptedException {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().matches(THREAD_OF_STORE) && !thread.join(Duration.ofSeconds(20))) {
        return thread.getName();
      }
    }
    return "";
  }
}

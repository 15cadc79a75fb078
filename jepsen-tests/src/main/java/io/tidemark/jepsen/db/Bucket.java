package io.tidemark.jepsen.db;

import io.tidemark.jepsen.os.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The bucket of a MinIO server on loopback. The harness reaches it with curl, which shares no code
 * with the nodes' client. Not thread-safe.
 */
public final class Bucket implements AutoCloseable {

  static final String NAME = "tidemark";

  private static final String USER = "tidemark";
  private static final String PASSWORD = "tidemark-secret";

  private final Process server;
  private final InetSocketAddress address;
  private final Path transfer;

  private Bucket(Process server, InetSocketAddress address, Path transfer) {
    this.server = server;
    this.address = address;
    this.transfer = transfer;
  }

  /** Starts a server, and waits until it has created the bucket. */
  static Bucket start(Path directory, Path log) throws IOException {
    InetSocketAddress address = freeAddress();
    String script = Path.of(System.getProperty("tidemark.root"), "packaging/minio").toString();
    Shell.run(script, "path"); // The first use installs it, which may take long.
    Process server =
        new ProcessBuilder(script, "serve", directory.toString(), "127.0.0.1:" + address.getPort())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Bucket bucket = new Bucket(server, address, directory.resolve("transfer"));
    List<String> create = List.of(bucket.curl("", "--request", "PUT"));
    if (!Db.await(Db.PATIENCE, () -> Shell.tryRun(create).exitCode() == 0)) {
      bucket.close();
      throw new IllegalStateException("MinIO did not start; see " + log);
    }
    return bucket;
  }

  private static InetSocketAddress freeAddress() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return (InetSocketAddress) socket.getLocalSocketAddress();
    }
  }

  /** Gives a process the bucket's credentials, and keeps it from looking for any others. */
  static void setCredentials(Map<String, String> environment) {
    environment.keySet().removeIf(variable -> variable.startsWith("AWS_"));
    environment.put("AWS_ACCESS_KEY_ID", USER);
    environment.put("AWS_SECRET_ACCESS_KEY", PASSWORD);
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
  }

  InetSocketAddress address() {
    return address;
  }

  public byte[] get(String key) {
    Shell.run(curl(key, "--output", transfer.toString()));
    try {
      return Files.readAllBytes(transfer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void put(String key, byte[] bytes) {
    try {
      Shell.run(curl(key, "--upload-file", Files.write(transfer, bytes).toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void delete(String key) {
    Shell.run(curl(key, "--request", "DELETE"));
  }

  private String[] curl(String key, String option, String value) {
    return new String[] {
      "curl",
      "-fsS",
      "--noproxy",
      "*",
      "--max-time",
      "30",
      "--aws-sigv4",
      "aws:amz:us-east-1:s3",
      "--user",
      USER + ":" + PASSWORD,
      "--header",
      "x-amz-content-sha256: UNSIGNED-PAYLOAD",
      option,
      value,
      "http://127.0.0.1:%d/%s/%s".formatted(address.getPort(), NAME, key)
    };
  }

  @Override
  public void close() {
    server.destroyForcibly().onExit().join();
  }
}

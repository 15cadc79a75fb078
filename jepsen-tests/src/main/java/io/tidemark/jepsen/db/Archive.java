package io.tidemark.jepsen.db;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.jepsen.os.StoreProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The cluster's archive: a bucket that nodes and commands reach through a faulty proxy. */
public final class Archive implements AutoCloseable {

  public static final String SYNC = "sync";
  public static final String ASYNC = "async";

  private static final String ROUTE = "/v1/cluster/archive";
  private static final String PREFIX = "archive/";
  private static final String URL = "s3://" + Bucket.NAME + "/" + PREFIX;
  private static final Pattern SEGMENT_PUT =
      Pattern.compile("PUT \\S*/" + ArchiveKeys.SEGMENTS + "(\\d+)");

  private final Db db;
  private final Bucket bucket;
  private final StoreProxy proxy;
  private final AtomicLong lastNumber = new AtomicLong();

  Archive(Db db, Bucket bucket) throws IOException {
    this.db = db;
    this.bucket = bucket;
    this.proxy = new StoreProxy(db.clientHost(), bucket.address(), this::noteExecuted);
  }

  private void noteExecuted(String request) {
    Matcher put = SEGMENT_PUT.matcher(request);
    if (put.lookingAt()) {
      lastNumber.accumulateAndGet(Long.parseLong(put.group(1)), Math::max);
    }
  }

  public Bucket bucket() {
    return bucket;
  }

  public StoreProxy proxy() {
    return proxy;
  }

  /** Returns the highest number of a segment or fence in the bucket. */
  public long lastNumber() {
    return lastNumber.get();
  }

  /** Returns a segment's key in the bucket. */
  public static String keyOf(long number) {
    return PREFIX + ArchiveKeys.segment(number);
  }

  List<String> serverFlags() {
    return List.of("--archive", URL, "--archive-endpoint", proxy.url());
  }

  /** Makes the store fail for these nodes, until the proxy is healed. */
  public void fail(List<Node> nodes, StoreProxy.Failure failure) {
    nodes.forEach(node -> proxy.fail(node.host(), failure));
  }

  /** Enables the archive in {@code sync}. */
  public void enable() {
    OperatorCommand.start(db, "archive", "enable", "--mode", SYNC).requireSuccess();
  }

  /** Changes the mode, without force, unless the cluster is in it. */
  public void enter(String mode) {
    if (!status().path("mode").asString().equals(mode)) {
      OperatorCommand.start(db, "archive", "set-mode", mode).requireSuccess();
    }
  }

  /** Waits until the archive has everything that the leader has applied by now. */
  public void awaitCaughtUp() {
    AtomicLong applied = new AtomicLong(Long.MAX_VALUE);
    Db.require(
        "the archive does not catch up",
        () -> {
          JsonNode writer = status().path("writer");
          long archived = writer.path("archived_index").asLong(-1);
          long lag = writer.path("lag_entries").asLong();
          return archived >= 0 && archived >= applied.accumulateAndGet(archived + lag, Math::min);
        });
  }

  private JsonNode status() {
    return db.nodes().getFirst().client().get(ROUTE).body();
  }

  /** Starts {@code archive verify}. */
  public OperatorCommand verify() {
    return offline("verify", List.of());
  }

  /** Starts an exact {@code archive restore}. */
  public OperatorCommand restore(Path file, String... flags) {
    List<String> options = new ArrayList<>(List.of("--to", file.toString(), "--never-forced"));
    options.addAll(List.of(flags));
    return offline("restore", options);
  }

  private OperatorCommand offline(String action, List<String> options) {
    List<String> arguments =
        new ArrayList<>(List.of("archive", action, URL, "--archive-endpoint", proxy.url()));
    arguments.addAll(options);
    arguments.addAll(db.masterKeys().offlineFlags());
    return OperatorCommand.offline(db, arguments.toArray(String[]::new));
  }

  @Override
  public void close() {
    bucket.close();
    proxy.close();
  }
}

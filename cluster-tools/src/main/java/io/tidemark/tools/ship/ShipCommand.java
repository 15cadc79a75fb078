package io.tidemark.tools.ship;

import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PathText;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.event.CheckpointLine;
import io.tidemark.tools.event.EventFeed;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;

/** Streams events to an external store. */
@Command(
    name = "ship",
    description = {
      "Stream audit events to a directory, PostgreSQL or Kafka.",
      "After a restart it resumes where it stopped, without duplicating events."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark ship --to /var/log/tidemark-events",
      "  tidemark ship --to postgresql://audit@db.example.com/audit",
      "  tidemark ship --to kafka://broker.example.com:9092/tidemark-events"
    })
public final class ShipCommand implements Callable<Integer> {

  private static final long PAUSE_MILLIS_MIN = 2_000;
  private static final long PAUSE_MILLIS_MAX = 30_000;
  private static final long SILENCE_MILLIS_MAX = 10_000;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "TARGET",
      description =
          "A directory, which gets one file per day; postgresql://USER@HOST/DATABASE, with"
              + " the password in PGPASSWORD; or kafka://HOST:PORT/TOPIC.")
  private String to = "";

  @Mixin private KafkaOptions kafka;

  @Option(
      names = "--once",
      description = "Exit after shipping all current events; with 1 if some had expired.")
  private boolean once;

  @MayBeEmpty
  @Option(
      names = "--accept-scope",
      paramLabel = "SCOPE",
      description =
          "Continue with a key of this scope, cluster or tenant:NAME, although the target was"
              + " filled with another one. Missing events stay missing.")
  private String acceptedScope = "";

  @MayBeEmpty
  @Option(
      names = "--accept-cluster",
      paramLabel = "ID",
      description = "Add this cluster's events to a target that an unrelated cluster filled.")
  private String acceptedCluster = "";

  @MayBeEmpty
  @Option(
      names = "--metrics",
      paramLabel = "HOST:PORT",
      description = "Serve /metrics and /health/liveness on this address, without authentication.")
  private String metrics = "";

  private String lastFailure = "";
  private long pauseMillis = PAUSE_MILLIS_MIN;
  private boolean standingBy;

  @Override
  public Integer call() throws IOException, InterruptedException {
    ShippingProgress progress = new ShippingProgress(System::nanoTime);
    MetricsServer server;
    try {
      server = serve(progress);
    } catch (IOException e) {
      return fail("can't listen on --metrics %s: %s".formatted(metrics, e.getMessage()));
    }
    try (server) {
      return run(progress);
    }
  }

  private @Nullable MetricsServer serve(ShippingProgress progress) throws IOException {
    if (metrics.isEmpty()) {
      return null;
    }
    try {
      HostPort address = HostPort.parse(metrics);
      return new MetricsServer(new InetSocketAddress(address.host(), address.port()), progress);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--metrics: " + e.getMessage(), e);
    }
  }

  private int run(ShippingProgress progress) throws IOException, InterruptedException {
    Target made;
    try {
      made = target();
    } catch (NoSuchFileException e) {
      return fail("there is no file " + e.getMessage());
    } catch (IOException | IllegalArgumentException e) {
      return fail(String.valueOf(e.getMessage()));
    }
    KeyChangeCheck scopes = new KeyChangeCheck(client, acceptedScope, this::say);
    try (Target target = made) {
      while (true) {
        progress.stepped();
        try {
          if (ship(target, scopes, progress)) {
            return progress.hasLost()
                ? fail(
                    "events expired before they were shipped; the rest was shipped. Ship more"
                        + " often, or continuously")
                : ExitCode.OK.code();
          }
        } catch (ShippingRefusedException e) {
          return fail(String.valueOf(e.getMessage()));
        } catch (IOException | JacksonException e) {
          if (once) {
            return fail(String.valueOf(e.getMessage()));
          }
          say(String.valueOf(e.getMessage()));
          standingBy |= e instanceof ConcurrentShipperException;
          TimeUnit.MILLISECONDS.sleep(pauseMillis);
          pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
        }
      }
    }
  }

  private int fail(String line) {
    return CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, line));
  }

  private Target target() throws IOException {
    if (to.matches("(?s)(host|hostaddr|port|dbname|user|password|sslmode)=.* \\w+=.*")) {
      throw new IllegalArgumentException(
          "libpq's keywords are not read; write postgresql://USER@HOST/DATABASE?NAME=VALUE");
    }
    int scheme = Math.max(0, to.indexOf("://"));
    return switch (to.substring(0, scheme)) {
      case "" -> new DirectoryTarget(PathText.parse(to), this::signature);
      case "postgresql", "postgres" -> new PostgresTarget(PostgresAddress.of(to, System.getenv()));
      case "kafka" -> Libraries.kafka(to, kafka.settings());
      default ->
          throw new IllegalArgumentException(
              ("events can't be shipped to %s://; name a directory, or an address that begins"
                      + " with postgresql:// or kafka://")
                  .formatted(to.substring(0, scheme)));
    };
  }

  private String signature(String event) {
    try {
      return CheckpointLine.fetch(client, event);
    } catch (NoSuchFileException e) {
      say("a day can't be signed any more: " + e.getMessage());
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Ships from the target's cursor. Returns true when done, or false if the cursor must be reread.
   */
  private boolean ship(Target target, KeyChangeCheck scopes, ShippingProgress progress)
      throws IOException, InterruptedException, ShippingRefusedException {
    if (standingBy) {
      new Standby(client, SILENCE_MILLIS_MAX).awaitTakeover(target, progress);
      standingBy = false;
    }
    String kept = target.last();
    EventFeed feed = new EventFeed(client, kept);
    // The first request doesn't wait for events, so that the scope is checked at once.
    for (boolean wait = false; ; wait = !once) {
      String from = feed.last();
      EventFeed.Page.Lines page = feed.nextLines(wait);
      if (!kept.isEmpty() && ClusterCheck.needsReadBack(from, page, feed.last())) {
        from =
            new ClusterCheck(client, acceptedCluster)
                .resumeAfter(target, from, Gap.of(page.gap()), EventFeed.clusterOf(feed.last()));
        feed = new EventFeed(client, from);
        page = feed.nextLines(false);
      }
      List<ShippedEvent> events = events(page.lines());
      if (wait && !feed.scope().equals(target.scope())) {
        // The key has changed, and empty pages took the feed past the target's cursor.
        return false;
      }
      if (!page.gap().isEmpty()) {
        say("not all events are there: " + page.gap());
        if (Gap.of(page.gap()).lost()) {
          progress.lost();
        }
      }
      long next =
          events.isEmpty()
              ? EventFeed.numberOf(feed.last()) + 1
              : EventFeed.numberOf(events.getFirst().id());
      if (scopes.rewinds(target, kept, feed.scope(), next)) {
        return false;
      }
      // A quiet tenant's cursor must move too, or the expiry of others' events looks like a loss.
      boolean passed = !kept.isEmpty() && !kept.equals(feed.last());
      if (!events.isEmpty() || passed) {
        target.put(kept, events, feed.last());
        kept = feed.last();
        lastFailure = "";
        pauseMillis = PAUSE_MILLIS_MIN;
      }
      progress.stepped();
      if (feed.isAtEnd()) {
        progress.caughtUp();
      }
      if (once && events.isEmpty()) {
        return true;
      }
    }
  }

  private static List<ShippedEvent> events(List<String> lines) {
    List<ShippedEvent> events = new ArrayList<>();
    for (String line : lines) {
      events.add(ShippedEvent.of(line));
    }
    return events;
  }

  /** Prints a message unless it repeats the previous one. */
  private void say(String news) {
    if (!news.equals(lastFailure)) {
      spec.commandLine().getErr().println("tidemark ship: " + news);
      spec.commandLine().getErr().flush();
      lastFailure = news;
    }
  }
}

package io.tidemark.node;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.SkipCause;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.files.PrivateFiles;
import io.tidemark.node.cluster.member.LocalMember;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.issue.sequence.AbandonedRanges;
import io.tidemark.node.operate.meter.SkipMeters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the skipped values that no running process holds. A member counts what its previous
 * process left. The leader counts what commands skip, and what crashed issuers left. Thread-safe.
 */
final class SkipWatch {

  static final long POLL_MILLIS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(SkipWatch.class);

  /** The incarnation that stopped in order, and how many values it dropped for that. */
  private static final Pattern STOP = Pattern.compile("(\\d{1,18}) (\\d{1,18})\n");

  private final NodeName self;
  private final Path stopFile;
  private final LocalMember member;
  private final SkipMeters meters;
  private final Executor background;
  private final Set<IncarnationNumber> issuers = ConcurrentHashMap.newKeySet();
  private volatile IncarnationNumber own = IncarnationNumber.NONE;

  SkipWatch(NodeConfig config, LocalMember member, SkipMeters meters, Executor background) {
    this.self = config.name();
    this.stopFile = NodeFile.LAST_STOP.in(config.dataDir());
    this.member = member;
    this.meters = meters;
    this.background = background;
  }

  /** Counts what the previous process has left. This node must have caught up. Never blocks. */
  void start(IncarnationNumber number) {
    own = number;
    List<IncarnationNumber> earlier = new ArrayList<>();
    member.read(view -> {
      view.table(IncarnationRecord.TABLE)
          .scanAll((each, process) -> {
            // A process without a window never became ready.
            if (process.node().equals(self)
                && each.compareTo(number) < 0
                && !process.window().equals(TimeWindow.EMPTY)) {
              earlier.add(each);
            }
            return true;
          });
      return issuers.addAll(IssuerRecord.live(view).keySet());
    });
    if (!earlier.isEmpty()) {
      IncarnationNumber previous = earlier.getLast();
      background.execute(() ->
          droppedAtStop(previous)
              .ifPresentOrElse(
                  values -> meters.add(SkipCause.STOP, values), () -> countCrash(previous)));
    }
  }

  /** Call it on the apply thread. */
  void applied(Envelope envelope, Reply reply) {
    switch (reply.outcome()) {
      case IssuerOutcome.Leased(IncarnationNumber number) -> issuers.add(number);
      case IssuerOutcome.Left _ -> issuers.remove(envelope.incarnation());
      default -> {}
    }
    if (!reply.effects().skips().isEmpty() && leads()) {
      reply.effects().skips().forEach(skip -> meters.add(skip.cause(), skip.values()));
    }
  }

  /** Looks for issuers whose leases have expired. */
  void poll() {
    Set<IncarnationNumber> ended = new HashSet<>(issuers);
    if (!ended.isEmpty()) {
      ended.removeAll(member.read(IssuerRecord::live).keySet());
    }
    for (IncarnationNumber issuer : ended) {
      if (issuers.remove(issuer) && leads()) {
        background.execute(() -> countCrash(issuer));
      }
    }
  }

  /** Tells the next process that this one has stopped in order. */
  void recordStop() {
    if (own.equals(IncarnationNumber.NONE)) {
      return;
    }
    try {
      Files.writeString(
          PrivateFiles.recreate(stopFile), own.value() + " " + meters.withheld() + "\n");
    } catch (IOException e) {
      LOG.warn(
          "could not write {}, so the next start counts this stop as a crash: {}",
          stopFile,
          e.toString());
    }
  }

  private OptionalLong droppedAtStop(IncarnationNumber process) {
    try {
      Matcher stop = STOP.matcher(Files.readString(stopFile, StandardCharsets.ISO_8859_1));
      return stop.matches() && Long.parseLong(stop.group(1)) == process.value()
          ? OptionalLong.of(Long.parseLong(stop.group(2)))
          : OptionalLong.empty();
    } catch (IOException _) {
      return OptionalLong.empty(); // The bound after a crash also holds after a stop.
    }
  }

  private void countCrash(IncarnationNumber process) {
    try {
      long values = AbandonedRanges.valuesMax(member, process);
      meters.add(SkipCause.CRASH, values);
      if (values > 0) {
        LOG.info(
            "incarnation {} ended without stopping, which skipped at most {} values of sequences",
            process,
            values);
      }
    } catch (RuntimeException e) {
      LOG.info("could not count the values that incarnation {} skipped: {}", process, e.toString());
    }
  }

  private boolean leads() {
    return self.equals(member.leader());
  }
}

package io.tidemark.node;

import io.tidemark.clock.Ticker;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.cluster.member.LocalMember;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MembershipChanger;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.counter.LeaderCounters;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.log.counter.TestCounters;
import io.tidemark.node.recovery.archive.ArchiveControl;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.HistoryStatus;
import io.tidemark.node.recovery.backup.BackupSource;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.snapshot.LogicalBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** A member whose log and state are in memory, and whose peers a test scripts. */
public final class InMemoryMember implements LocalMember {

  public final FakeLog log;
  public final FakePeers peers = new FakePeers();

  /** The membership changes that were requested. */
  public final Queue<MemberChange> memberChanges = new ConcurrentLinkedQueue<>();

  /** The result of every membership change. */
  public volatile MemberChange.Result memberChangeResult =
      new MemberChange.Result(MemberChange.Verdict.DONE, 91, "");

  public volatile BackupSource backups =
      _ -> {
        throw new IOException("the state is only in memory");
      };

  /** Receives each of this member's commands before the log does. */
  public volatile Consumer<Command> beforeCommand = _ -> {};

  /** Behaves like a node without an archive location, unless a test replaces it. */
  public volatile ArchiveControl archive =
      new ArchiveControl() {
        @Override
        public String localFault() {
          return "";
        }

        @Override
        public HistoryStatus history() {
          return HistoryStatus.UNKNOWN;
        }

        @Override
        public ArchiveStatus localStatus() {
          return ArchiveStatus.idle("n1", null, 0);
        }

        @Override
        public ArchiveStatus status() {
          return localStatus();
        }

        @Override
        public String prepare() {
          throw ProblemException.refused(
              Problem.Code.ARCHIVE_CONFLICT, "n1 has no archive location");
        }
      };

  private final LeaderCounters counters;
  private final String processNonce = UUID.randomUUID().toString();

  InMemoryMember(Store state, Ticker ticker) {
    log = FakeLog.alone(state, ticker);
    counters = new LeaderCounters(this, () -> 1, ticker);
  }

  @Override
  public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
    entry.envelopes().forEach(envelope -> beforeCommand.accept(envelope.command()));
    return log.submit(entry, timeoutMillis);
  }

  @Override
  public CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
    return log.readPoint(timeoutMillis);
  }

  @Override
  public @Nullable NodeName leader() {
    return log.leader();
  }

  @Override
  public long leaderlessSinceNanos() {
    return log.leaderlessSinceNanos();
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return log.store().read(query);
  }

  @Override
  public long appliedIndex() {
    return log.appliedIndex();
  }

  @Override
  public String processNonce() {
    return processNonce;
  }

  @Override
  public @Nullable RootKey rootKey() {
    return null;
  }

  @Override
  public ArchiveControl archive() {
    return archive;
  }

  @Override
  public void forgetRootKey() {}

  @Override
  public OrderedCounters counters() {
    return TestCounters.servedBy(counters);
  }

  @Override
  public void proposeAsLeaderWith(Proposer proposer, ObjLongConsumer<SkipCause> skips) {
    counters.reportSkipsTo(skips);
    counters.reserveWith(proposer);
  }

  @Override
  public Peers peers() {
    return peers;
  }

  @Override
  public MembershipChanger roster() {
    return (change, _) -> {
      memberChanges.add(change);
      return CompletableFuture.completedFuture(memberChangeResult);
    };
  }

  @Override
  public LogicalBackup openBackup(Path work) throws IOException {
    return backups.open(work);
  }

  @Override
  public boolean takeStale(TokenIssuerName tokenIssuer) {
    return false;
  }
}

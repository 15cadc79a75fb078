package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.limit.TableLimits;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.NodeName;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import io.tidemark.node.cluster.member.RaftMember;
import io.tidemark.node.cluster.member.RaftState;
import io.tidemark.replica.ratis.LogSyncTimer;
import java.time.InstantSource;
import java.util.function.ToDoubleFunction;

/** Gauges for this node's Raft state. */
public final class RaftMeters {

  private RaftMeters() {}

  /** Registers the gauges of a member. */
  public static void register(
      MeterRegistry registry, RaftMember member, NodeName self, InstantSource wall) {
    gauge(registry, member, "leader", "1 on the leader", s -> s.role().equals("leader") ? 1 : 0);
    gauge(registry, member, "term", "Raft term", RaftState::term);
    gauge(
        registry,
        member,
        "commit.index",
        "Last committed log index known here",
        RaftState::commitIndex);
    gauge(
        registry, member, "applied.index", "Last log index applied here", RaftState::appliedIndex);
    gauge(
        registry,
        member,
        "lag",
        "Committed entries that are not applied here yet",
        s -> Math.max(0, s.commitIndex() - s.appliedIndex()));
    Gauge.builder("tidemark.raft.leader.known", member, m -> m.leader() == null ? 0 : 1)
        .description("1 while a leader is known")
        .register(registry);
    Gauge.builder(
            "tidemark.raft.voter",
            member,
            m -> m.read(view -> view.cluster().members()).voters().contains(self) ? 1 : 0)
        .description("1 on a voter, 0 on a listener")
        .register(registry);
    Gauge.builder(
            "tidemark.raft.voters",
            member,
            m -> m.read(view -> view.cluster().members()).voters().size())
        .description("Voters of the cluster; more than half of them are a majority")
        .register(registry);
    Gauge.builder("tidemark.state.rows", member, m -> m.read(view -> view.cluster().rows()))
        .description("Rows of the replicated state")
        .register(registry);
    Gauge.builder("tidemark.state.rows.max", member, m -> m.read(view -> view.cluster().rowsMax()))
        .description("Row limit; new objects are rejected from 80% of it")
        .register(registry);
    Gauge.builder("tidemark.issuers", member, m -> m.read(view -> IssuerRecord.live(view).size()))
        .description("Issuers with a lease, including killed ones until it expires")
        .register(registry);
    Gauge.builder("tidemark.issuers.max", IssuerRecord.TABLE::userRowsMax)
        .description("Issuers that can have a lease at the same time")
        .register(registry);
    for (TableEncoding<?, ?> table : Schema.CURRENT.tables()) {
      if (table.id().hasBudget()) {
        budget(registry, member, table.id());
      }
    }
    Gauge.builder("tidemark.raft.log.bytes", member, m -> m.files().logBytes())
        .description("Size of the log's files")
        .register(registry);
    Gauge.builder("tidemark.snapshot.index", member, m -> m.latestSnapshot().index())
        .description("Last log index in the newest snapshot; -1 without one")
        .register(registry);
    Gauge.builder("tidemark.snapshot.size.bytes", member, m -> m.files().snapshotBytes())
        .description("Size of the newest snapshot with its checkpoint; 0 without one")
        .register(registry);
    Gauge.builder(
            "tidemark.snapshot.age.seconds",
            member,
            m -> Math.max(0, wall.millis() - m.files().snapshotMillis()) / 1e3)
        .description("Age of the newest snapshot, or time since startup if there is none")
        .register(registry);
    CertificateMeters.register(registry, "peer", member::certificateExpiry, wall);
    LogSyncTimer.reportTo(LatencyMeters.logSyncs(registry));
  }

  /** Registers the gauges of a table that has its own row limit, outside the overall one. */
  private static void budget(MeterRegistry registry, RaftMember member, TableId<?, ?> table) {
    Gauge.builder(
            "tidemark.state.table.rows", member, m -> m.read(view -> TableLimits.used(view, table)))
        .tag("table", table.name())
        .description("Rows of a table with a limit of its own")
        .register(registry);
    Gauge.builder(
            "tidemark.state.table.rows.max",
            member,
            m -> m.read(view -> TableLimits.limit(view, table)) * 1.25)
        .tag("table", table.name())
        .description("Row limit of the table; new objects are rejected from 80% of it")
        .register(registry);
  }

  private static void gauge(
      MeterRegistry registry,
      RaftMember member,
      String name,
      String description,
      ToDoubleFunction<RaftState> value) {
    Gauge.builder("tidemark.raft." + name, member, m -> value.applyAsDouble(m.raftState()))
        .description(description)
        .register(registry);
  }
}

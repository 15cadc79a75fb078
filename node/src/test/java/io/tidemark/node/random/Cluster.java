package io.tidemark.node.random;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.SecretHash;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.PurgeRules;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.issue.IssuingRules;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.store.HybridStore;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The cluster of one run, with its successors after restores, and what its clients were told. */
final class Cluster implements AutoCloseable {
  static final RootKey ROOT =
      new RootKey(new AccessKeyId("r".repeat(AccessKeyId.LENGTH)), SecretHash.of("root"));

  private static final long MAP_BYTES = 64L << 20;

  final StepClock clock = new StepClock();
  final Ledger ledger = new Ledger();
  final TenantLedger tenants = new TenantLedger(this);
  final Chronology chronology = new Chronology();
  final Spellings spellings = new Spellings();
  final SeriesLedger series = new SeriesLedger();
  final Backups backups;

  private final Machine machine;
  private final Path directory;
  private final boolean onDisk;
  private final List<String> trace;
  private final Map<NodeName, ServedNode> nodes = new ConcurrentSkipListMap<>();
  private final AtomicBoolean changed = new AtomicBoolean();
  private EncodedLog log;
  private Purges purges = new Purges();
  private int level;
  private int stores;
  private int processes;

  /**
   * @param trace receives a line for each request
   */
  Cluster(Script script, Machine machine, List<String> trace) {
    this.machine = machine;
    this.directory = machine.directory().resolve("run");
    this.onDisk = script.onDisk();
    this.level = script.level();
    this.trace = trace;
    this.backups = new Backups(directory);
    Store store = emptyStore();
    store.writeOnly(tables -> ReplicatedState.begin(tables, FakeLog.CLUSTER_ID));
    this.log = new EncodedLog(store, this::applied);
  }

  /** Starts the nodes, and creates the root key and a second tenant. */
  void form() {
    startNodes();
    Client client = client();
    client.propose(new AccessCommand.BootstrapAccess(ROOT.id(), ROOT.secret()));
    client.propose(
        client.context(TenantId.DEFAULT),
        new AccessCommand.PutTenant(Dice.OTHER_TENANT, TenantLimits.NONE));
    trace.clear();
  }

  Client client() {
    return new Client(this, EncodedLog.VOTER, "");
  }

  EncodedLog log() {
    return log;
  }

  ServedNode node(NodeName name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  Purges purges() {
    return purges;
  }

  void reached(Coverage.Milestone milestone) {
    machine.coverage().reached(milestone);
  }

  void note(String line) {
    trace.add(line);
  }

  /** Returns whether a command was accepted since the last call. */
  boolean takeChanged() {
    return changed.getAndSet(false);
  }

  long replicatedMillis() {
    return log.read(view -> view.cluster().replicatedTimeMillis());
  }

  /** Returns a namespace, even a deleted one, or the default that a tenant has without a rule. */
  Optional<NamespaceRecord> namespace(NamespaceKey key) {
    return log.read(view ->
        Optional.ofNullable(view.table(NamespaceRecord.TABLE).get(key))
            .or(() -> IssuingRules.find(view, key)));
  }

  /** Returns the namespace that has just issued an ID. */
  NamespaceRecord issuing(NamespaceKey key) {
    return log.read(view -> IssuingRules.find(view, key)).or(() -> namespace(key)).orElseThrow();
  }

  /** Returns the rule of a sequence, even a deleted one. */
  Optional<SequenceRule> sequence(NamespaceKey key) {
    return namespace(key).map(namespace -> namespace.rule().sequence());
  }

  /** Returns the rule of a sequence that can issue. A tenant's deleted default issues UUIDs. */
  Optional<SequenceRule> liveSequence(NamespaceKey key) {
    return log.read(view -> IssuingRules.find(view, key)).map(found -> found.rule().sequence());
  }

  /** Lets time pass, and reports it. More than a minute at once counts as an outage. */
  void pass(long millis) {
    clock.pass(millis);
    clock.requestBegins();
    Proposer proposer = node(EncodedLog.VOTER).proposer;
    proposer.propose(new IncarnationCommand.ReportClock(), RequestContext.ofNode()).join();
    if (log().read(TimeStepRecord::of).isHeld()) {
      proposer.propose(new TimeCommand.AcceptStep(clock.millis()), RequestContext.ofNode()).join();
      proposer.propose(new IncarnationCommand.ReportClock(), RequestContext.ofNode()).join();
    }
    nodes.values().forEach(ServedNode::timePassed);
  }

  /** Replaces a node's process, which loses what it held. */
  void start(NodeName name) {
    nodes.remove(name);
    nodes.put(name, new ServedNode(name, ++processes, level, log, clock, machine));
  }

  /** Makes the processes that start from now on announce the latest feature level. */
  void installLatestVersion() {
    level = FeatureLevel.LATEST;
  }

  /** Abandons this cluster for one that starts from a restored state. */
  void replaceBy(Store restored) {
    log.store().close();
    nodes.clear();
    log = new EncodedLog(restored, this::applied);
    purges = new Purges();
    if (log.read(view -> view.table(PurgeRules.QUEUE).rows() > 0)) {
      reached(Coverage.Milestone.RESTORED_WHILE_PURGING);
    }
    level = Math.max(level, log.read(View::cluster).featureLevel());
    startNodes();
  }

  Store emptyStore() {
    return onDisk
        ? HybridStore.openEmpty(directory.resolve("store" + ++stores), MAP_BYTES)
        : new MemoryStore();
  }

  private void startNodes() {
    start(EncodedLog.LISTENER);
    start(EncodedLog.VOTER);
    pass(0);
  }

  private void applied(Envelope envelope, Outcome outcome) {
    if (outcome instanceof Outcome.Rejected) {
      clock.commandRejected();
    } else {
      changed.set(true);
      machine.coverage().accepted(envelope.command());
    }
    tenants.applied(envelope, outcome);
    chronology.applied(envelope, outcome);
    ledger.noteExpiries(this);
    nodes.values().forEach(node -> node.applied(envelope, outcome));
  }

  @Override
  public void close() throws IOException {
    log.store().close();
    DurableFiles.deleteTree(directory);
  }
}

package io.tidemark.node.operate.search;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;

import io.tidemark.core.command.ProposalId;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.EventText;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.namespace.decode.DecodingService;
import io.tidemark.node.register.event.EventFilter;
import io.tidemark.node.register.event.EventSelection;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.HybridStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures searches in a large store on disk. Not part of any test tier. */
final class SearchSpeed {

  private static final RequestContext SHOP = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final int NAMESPACES = 100_000;
  private static final int BATCH = 10_000;
  private static final long FIRST_NUMBER = 1_000;

  @Test
  void measure(@TempDir Path directory) throws IOException {
    TestingNode node = new TestingNode();
    IssuingService issuing = new IssuingService(node.load, node.leaderTracker, node.log);
    issuing.open(new IdGenerators(node.context, node::live, TestingClock.START_MILLIS));
    node.put(
        "books",
        SequenceRule.DEFAULT
            .withMode(SequenceMode.GAPLESS)
            .withTemplate("INV-{seq:6}", Reset.NONE, "UTC"));
    IssueRequest request =
        new IssueRequest(SHOP, new Source.OfNamespace(new NamespaceName("books")), 1)
            .withIdempotency(new Idempotency.ByRef("order-1"));
    var _ = get(later(() -> issuing.issue(request, BlockingRunner.CALLING_THREAD).join()));
    Path file = directory.resolve("snapshot");
    node.log.store().read(view -> SnapshotFile.write(view, file));
    try (Store store = HybridStore.openEmpty(directory.resolve("store"), 1L << 30)) {
      SnapshotFile.load(file, store);
      store.writeOnly(tables -> addNamespaces(tables, NAMESPACES));
      for (int batch = 0; batch < 100; batch++) {
        int first = batch * BATCH;
        store.writeOnly(tables -> addRefs(tables, first));
        store.writeOnly(tables -> addEvents(tables, BATCH / 2));
      }
      StateReader state = store::read;
      SearchService search =
          new SearchService(
              new ClusterState(state, node.log, node.leaderTracker),
              new LoadControl(NodeLimits.DEFAULT, () -> 0).scans(),
              new DecodingService(
                  new ClusterState(state, node.log, node.leaderTracker), node.context.printing()),
              node.context.printing());
      for (String text : List.of("INV-000001", "order-1", "1", "84f9bb11c929014a-1")) {
        report(text, () -> search.find(SHOP, text, Optional.empty()));
      }
      report(
          "order-1 in books",
          () -> search.find(SHOP, "order-1", Optional.of(new NamespaceName("books"))));
      EventFilter filter = new EventFilter("key", "", "", "", null, null);
      report(
          "a page of filtered events",
          () ->
              store.read(view ->
                  new EventSelection(view, SHOP.caller(), filter)
                      .backwards(Long.MAX_VALUE, 50, EventService.SCANNED_MAX)));
    }
  }

  private static void report(String name, Supplier<?> work) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long[] millis = new long[5];
    for (int i = 0; i < millis.length; i++) {
      long start = threads.getCurrentThreadCpuTime();
      var _ = work.get();
      millis[i] = (threads.getCurrentThreadCpuTime() - start) / 1_000_000;
    }
    System.out.printf("MEASURED %s: %s ms of CPU time%n", name, Arrays.toString(millis));
  }

  /** Adds sequences that have issued IDs, each with a template of its own. */
  static void addNamespaces(Tables tables, int count) {
    for (int i = 0; i < count; i++) {
      NamespaceRule rule =
          NamespaceRule.of(
              SequenceRule.DEFAULT.withTemplate("C" + i + "-{seq:6}", Reset.NONE, "UTC"));
      NamespaceRecord namespace =
          new NamespaceRecord(
              TenantId.DEFAULT,
              new NamespaceName("a" + i),
              FIRST_NUMBER + i,
              1,
              rule,
              new PastUse(true, 0, false, List.of()),
              false,
              ProposalId.NONE,
              0);
      tables.table(NamespaceRecord.TABLE).put(namespace.key(), namespace);
    }
  }

  private static void addRefs(Tables tables, int first) {
    for (int i = first; i < first + BATCH; i++) {
      String ref = "ref-" + i;
      tables
          .table(RefRecord.TABLE)
          .put(
              new RefKey(TenantId.DEFAULT, FIRST_NUMBER + i % NAMESPACES, RefKey.hashOf(ref)),
              new RefRecord(
                  ref,
                  PeriodLabel.NONE,
                  TimeWindow.EMPTY,
                  1 + i / NAMESPACES,
                  0,
                  0,
                  DocumentDetails.NONE,
                  RegisterEntry.NONE));
    }
  }

  /** Appends events of a usual length. */
  static void addEvents(Tables tables, int count) {
    EventHead head = EventHead.of(tables);
    for (long number = head.next(); number < head.next() + count; number++) {
      String line =
          new EventText()
              .put("id", EventChain.id(FakeLog.CLUSTER_ID, number))
              .put("prev", head.hash())
              .put("time", Instant.ofEpochMilli(head.timeMillis()).toString())
              .put("tenant", "default")
              .put("principal", "key:cxwk7qccmf3984eq")
              .put("action", "transaction.opened")
              .put("object", "t-" + number)
              .put("outcome", "done")
              .put("request_id", "5feceb66ffc86f38-" + number)
              .toString();
      tables
          .table(EventRecord.TABLE)
          .put(number, new EventRecord(TenantId.DEFAULT, head.timeMillis(), line));
    }
    tables
        .table(EventHead.TABLE)
        .put(
            OneRow.KEY,
            new EventHead(
                head.next() + count,
                head.hash(),
                head.first(),
                head.firstMillis(),
                head.characters(),
                head.timeMillis()));
  }
}

package io.tidemark.node.register.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Store;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionItem.Numbers;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.register.transaction.TransactionQuery.Position;
import io.tidemark.node.register.transaction.TransactionQuery.Selection;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.store.HybridStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order and the page tokens of the list of transactions, with and without encryption. */
final class TransactionQueryTest {
  private static final int COUNT = 40;
  private static final NamespaceName VISIBLE = new NamespaceName("visible");
  private static final Caller READER =
      new Caller(
          Principal.ANONYMOUS,
          TenantId.DEFAULT,
          new Grants(List.of(new Grant(Role.READER, List.of(new NamePattern(VISIBLE.value()))))),
          false,
          "",
          "",
          IdQuota.UNLIMITED);

  /** The reader may see every second transaction. */
  private static final List<String> EXPECTED =
      IntStream.range(0, COUNT / 2).mapToObj(i -> idOf(2 * i)).toList();

  private final List<Store> stores = new ArrayList<>();
  private final DataKey key = DataKey.generate(MasterKey.generate());

  @TempDir private Path directory = Path.of("");

  @AfterEach
  void close() {
    stores.forEach(Store::close);
  }

  @Test
  void aClearStoreAndAShortEncryptedHistoryAreListedByIdWithTheSameTokens() {
    Store clear = filled(null);
    Store encrypted = filled(key);
    assertEquals(EXPECTED, listAll(List.of(clear), null, 1));
    assertEquals(EXPECTED, listAll(List.of(encrypted, clear), null, COUNT));
    assertEquals(Optional.of(EXPECTED.get(2)), firstToken(encrypted, COUNT));
  }

  @Test
  void aLongEncryptedHistoryIsListedOnceAcrossNodesWithTheSameKey() {
    List<String> listed =
        listAll(List.of(filled(key), filled(key.wrappedBy(MasterKey.generate()))), null, COUNT - 1);
    assertNotEquals(EXPECTED, listed);
    assertEquals(EXPECTED, listed.stream().sorted().toList());
  }

  @Test
  void openTransactionsAreAlwaysListedById() {
    assertEquals(EXPECTED, listAll(List.of(filled(key)), TransactionState.OPEN, 1));
  }

  @Test
  void aTokenOfAnotherOrderIsRefused() {
    Store clear = filled(null);
    Store encrypted = filled(key);
    Optional<String> stored = firstToken(encrypted, 1);
    assertNull(select(clear, null, stored, 1));
    assertNull(select(filled(DataKey.generate(MasterKey.generate())), null, stored, 1));
    assertNull(select(encrypted, TransactionState.OPEN, stored, 1));
    assertNull(select(encrypted, null, firstToken(clear, 1), 1));
  }

  @Test
  void aListingKeepsItsOrderWhenTheHistoryCrossesTheLimit() {
    Store store = filled(key);
    assertEquals(
        EXPECTED.subList(3, 6), idsOf(select(store, null, firstToken(store, COUNT), COUNT - 1)));
    assertEquals(
        listAll(List.of(store), null, 1).subList(3, 6),
        idsOf(select(store, null, firstToken(store, 1), COUNT)));
  }

  @Test
  void malformedTokensAreNotParsed() {
    for (String token : List.of("", "~ab", "a~", "a~xyz", "a~1~2", "a b")) {
      assertEquals(Optional.empty(), Position.parse(token), token);
    }
  }

  /** Asks the stores in turn. */
  private static List<String> listAll(
      List<Store> nodes, @Nullable TransactionState state, int sortedMax) {
    List<String> listed = new ArrayList<>();
    Optional<String> token = Optional.empty();
    for (int page = 0; page == 0 || token.isPresent(); page++) {
      Selection selection =
          Objects.requireNonNull(select(nodes.get(page % nodes.size()), state, token, sortedMax));
      listed.addAll(idsOf(selection));
      selection.next().ifPresent(next -> assertTrue(EXPECTED.contains(next.id())));
      token = selection.next().map(Position::token);
    }
    return listed;
  }

  private static Optional<String> firstToken(Store store, int sortedMax) {
    return Objects.requireNonNull(select(store, null, Optional.empty(), sortedMax))
        .next()
        .map(Position::token);
  }

  private static @Nullable Selection select(
      Store store, @Nullable TransactionState state, Optional<String> token, int sortedMax) {
    TransactionQuery query =
        new TransactionQuery(
            READER, state, null, 3, token.map(text -> Position.parse(text).orElseThrow()));
    return store.read(view -> Optional.ofNullable(query.select(view, sortedMax))).orElse(null);
  }

  private static List<String> idsOf(@Nullable Selection selection) {
    return Objects.requireNonNull(selection).rows().stream().map(TransactionRecord::id).toList();
  }

  private static String idOf(int number) {
    return "order-%02d".formatted(number);
  }

  private Store filled(@Nullable DataKey dataKey) {
    Store store = HybridStore.openEmpty(directory.resolve("s" + stores.size()), 1 << 26, dataKey);
    stores.add(store);
    store.writeOnly(tables -> {
      ReplicatedState.begin(tables, "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab");
      for (TenantId tenant : List.of(new TenantId("a"), TenantId.DEFAULT, new TenantId("z"))) {
        for (int i = 0; i < COUNT; i++) {
          TransactionRecord row = open(idOf(i), i % 2 == 0 ? VISIBLE : new NamespaceName("x"));
          tables.table(TransactionRecord.TABLE).put(new TransactionKey(tenant, row.id()), row);
          tables.table(TransactionDeadline.TABLE).put(row.deadline(tenant), OneRow.KEY);
        }
      }
    });
    return store;
  }

  private static TransactionRecord open(String id, NamespaceName namespace) {
    TransactionItem item =
        new TransactionItem(
            namespace,
            1,
            1,
            false,
            new Numbers(
                PeriodLabel.NONE, TimeWindow.EMPTY, TransactionItem.NONE, 0, DocumentDetails.NONE),
            List.of(),
            DocumentIndex.NO_SERIAL);
    return new TransactionRecord(
        id,
        TransactionState.OPEN,
        List.of(item),
        new Opening("", 1, Origin.OPENED),
        1_000,
        Ending.pending(""),
        "",
        List.of());
  }
}

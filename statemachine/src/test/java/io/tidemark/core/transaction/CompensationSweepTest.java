package io.tidemark.core.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.TestCluster;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CompensationSweepTest {

  private static final Compensation CALL = new Compensation("https://shop.example/undo", "{}");
  private static final long HALF = CompensationRecord.TABLE.userRowsMax() / 2;

  private final TestCluster cluster = TestCluster.withTime();

  /** Stores a voided transaction whose compensations are in the given states. */
  private void voided(String id, long keptMillis, CompensationState... states) {
    String saga = id.repeat(CompensationKey.SAGA_LENGTH);
    TransactionRecord record =
        new TransactionRecord(
            id,
            TransactionState.VOIDED,
            List.of(),
            new Opening("", 1, Origin.EARLY_VOID),
            cluster.nowMillis() + keptMillis,
            new Ending(2, "", "", null),
            saga,
            List.of());
    change(
        0,
        transition -> {
          TransactionEnds.put(transition, new TransactionKey(TenantId.DEFAULT, id), record);
          for (int i = 0; i < states.length; i++) {
            transition.put(
                CompensationRecord.TABLE,
                new CompensationKey(TenantId.DEFAULT, saga, i + 1),
                CompensationRecord.waiting(id, CALL, 1).ended(states[i], 200, "", 2, ""));
          }
        });
  }

  /** Applies a change to a state whose compensations table reports additional rows. */
  private void change(long extraRows, Consumer<Transition> change) {
    cluster.store.writeOnly(tables -> {
      Transition transition = new Transition(tables.cluster(), new Padded(tables, extraRows));
      change.accept(transition);
      transition.finish(cluster.nextPosition());
    });
  }

  private List<String> afterSweep(long extraRows, int sagasMax) {
    change(extraRows, transition -> CompensationSweep.run(transition, sagasMax));
    return cluster.store.read(view -> {
      List<String> ids = new ArrayList<>();
      view.table(TransactionRecord.TABLE).scanAll((key, _) -> ids.add(key.id()));
      return ids;
    });
  }

  @Test
  void onlyFinishedSagasPastTheirRetentionAreDeletedAndTheCursorWrapsAround() {
    cluster.changeFeatureLevel(FeatureLevel.COMPENSATION_SWEEP);
    voided("a", 1_000, CompensationState.DONE);
    voided("b", 0, CompensationState.DISMISSED, CompensationState.DEAD);
    voided("c", 0, CompensationState.DONE, CompensationState.DISMISSED);
    assertEquals(List.of("a", "b", "c"), afterSweep(HALF, 2));
    assertEquals(List.of("a", "b"), afterSweep(HALF, 2));
    cluster.passMillis(1_000);
    assertEquals(List.of("b"), afterSweep(HALF, 2));
    long left = cluster.store.read(view -> view.table(CompensationRecord.TABLE).rows());
    assertEquals(2, left);
  }

  @Test
  void nothingIsDeletedWhileThereIsRoomOrAtLevelFive() {
    cluster.changeFeatureLevel(FeatureLevel.COMPENSATION_SWEEP);
    voided("a", 0, CompensationState.DONE);
    assertEquals(List.of("a"), afterSweep(HALF - 1, 10));
    cluster.changeFeatureLevel(FeatureLevel.COMPENSATION_SWEEP - 1);
    assertEquals(List.of("a"), afterSweep(HALF, 10));
  }

  private record Padded(Tables tables, long extraRows) implements Tables {
    @Override
    public ClusterRecord cluster() {
      return tables.cluster();
    }

    @Override
    public void putCluster(ClusterRecord cluster) {
      tables.putCluster(cluster);
    }

    @Override
    public <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id) {
      return new PaddedTable<>(
          tables.table(id), id.equals(CompensationRecord.TABLE) ? extraRows : 0);
    }
  }

  private record PaddedTable<K extends Comparable<? super K>, V>(Table<K, V> table, long extraRows)
      implements Table<K, V> {
    @Override
    public long rows() {
      return table.rows() + extraRows;
    }

    @Override
    public @Nullable V get(K key) {
      return table.get(key);
    }

    @Override
    public void put(K key, V value) {
      table.put(key, value);
    }

    @Override
    public void delete(K key) {
      table.delete(key);
    }

    @Override
    public void scan(K from, BiPredicate<? super K, ? super V> visitor) {
      table.scan(from, visitor);
    }

    @Override
    public void scanAll(BiPredicate<? super K, ? super V> visitor) {
      table.scanAll(visitor);
    }
  }
}

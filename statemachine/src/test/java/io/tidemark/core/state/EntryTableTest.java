package io.tidemark.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCluster;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.store.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EntryTableTest {

  private static final TableId<String, PersonRecord> PERSONS = PersonRecord.TABLE;
  private static final int KEYS = 40;

  private final Random random = new Random();
  private final TreeMap<String, PersonRecord> expected = new TreeMap<>();

  private String anyKey() {
    return "k" + (char) ('A' + random.nextInt(KEYS));
  }

  /** Reads a few rows, starting at the key, or at the first row if there is no key. */
  private static List<String> rows(
      ReadableTable<String, PersonRecord> table, String from, int countMax) {
    List<String> found = new ArrayList<>();
    if (from.isEmpty()) {
      table.scanAll((key, row) -> found.add(key + row) && found.size() < countMax);
    } else {
      table.scan(from, (key, row) -> found.add(key + row) && found.size() < countMax);
    }
    return found;
  }

  private List<String> expectedRows(String from, int countMax) {
    return expected.tailMap(from).entrySet().stream()
        .limit(countMax)
        .map((Map.Entry<String, PersonRecord> row) -> row.getKey() + row.getValue())
        .toList();
  }

  private void step(EntryTable<String, PersonRecord> table, int number) {
    String key = anyKey();
    switch (random.nextInt(6)) {
      case 0, 1 -> {
        PersonRecord row = new PersonRecord("" + number, null);
        table.put(key, row);
        expected.put(key, row);
      }
      case 2 -> {
        table.delete(key);
        expected.remove(key);
      }
      case 3 -> assertEquals(expected.get(key), table.get(key));
      case 4 -> assertEquals(expected.size(), table.rows());
      default -> {
        String from = random.nextBoolean() ? "" : key;
        int countMax = 1 + random.nextInt(3);
        assertEquals(expectedRows(from, countMax), rows(table, from, countMax));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void anEntryReadsItsOwnWritesAndPersistsThem(long seed) {
    random.setSeed(seed);
    MemoryStore store = new MemoryStore();
    store.writeOnly(tables -> ReplicatedState.begin(tables, TestCluster.ID));
    for (int entry = 0; entry < 100; entry++) {
      store.writeOnly(tables -> {
        EntryTables changing = new EntryTables(tables);
        for (int number = 0; number < 60; number++) {
          step(changing.table(PERSONS), number);
        }
        changing.store(tables.cluster(), 0);
      });
      assertEquals(expectedRows("", KEYS), store.read(view -> rows(view.table(PERSONS), "", KEYS)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "kB"})
  void aRowThatWasReadIsNotFoundAfterItIsDeleted(String from) {
    MemoryStore store = new MemoryStore();
    store.writeOnly(tables -> {
      EntryTable<String, PersonRecord> table = new EntryTables(tables).table(PERSONS);
      table.put("kC", new PersonRecord("1", null));
      assertEquals(1, rows(table, from, 1).size());
      table.delete("kC");
      assertEquals(List.of(), rows(table, from, 1));
      assertNull(table.get("kC"));
    });
  }
}

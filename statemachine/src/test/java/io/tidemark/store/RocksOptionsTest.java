package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RocksOptionsTest {

  /** An SST file ends with its format version and this number. */
  private static final long BLOCK_BASED_TABLE = 0x88e241b785f4cff7L;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void checkpointsHaveTheFormatThatEarlierReleasesRead(boolean encrypted, @TempDir Path directory)
      throws IOException {
    DataKey key = encrypted ? DataKey.generate(MasterKey.generate()) : null;
    Path checkpoint = directory.resolve("checkpoint");
    try (RocksDatabase database =
        RocksDatabase.open(directory.resolve("history"), RocksDatabase.Mode.CREATE, key)) {
      database.writeTotals(HistoryTotals.EMPTY);
      database.checkpoint(checkpoint);
    }

    try (Stream<Path> files = Files.list(checkpoint)) {
      Path table = files.filter(file -> file.toString().endsWith(".sst")).findAny().orElseThrow();
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(table)).order(ByteOrder.LITTLE_ENDIAN);
      assertEquals(BLOCK_BASED_TABLE, bytes.getLong(bytes.limit() - Long.BYTES));
      assertEquals(7, bytes.getInt(bytes.limit() - Long.BYTES - Integer.BYTES));
    }
  }
}

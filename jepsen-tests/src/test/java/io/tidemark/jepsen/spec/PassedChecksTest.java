package io.tidemark.jepsen.spec;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recorded pass is valid only for the inputs that passed. */
final class PassedChecksTest {

  private static final String CONFIGURATION = "INVARIANT Safe\n";

  @TempDir private Path directory;
  private Tlc tlc;
  private PassedChecks passed;

  @BeforeEach
  void recordAPass() throws IOException {
    write("Main", "EXTENDS Naturals,\n  Middle\n");
    write("Middle", "INSTANCE Base\n");
    write("Base", "\\* Main uses this.\n");
    write("Other", "EXTENDS Base\n");
    tlc = new Tlc(directory, directory);
    passed = new PassedChecks(directory.resolve("passed.tsv"));
    assertFalse(hasPassed());
    passed.put("main", tlc.checksum("Main", CONFIGURATION, "holds"));
  }

  @Test
  void aPassOutlastsOtherModulesOtherRunsAndLineEndings() throws IOException {
    write("Other", "changed");
    passed.put("other", tlc.checksum("Other", CONFIGURATION, "holds"));
    write("Middle", "INSTANCE Base\r\n");

    assertTrue(hasPassed());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Main", "Middle", "Base"})
  void aChangeToTheModuleOrOneThatItUsesEndsThePass(String module) throws IOException {
    write(module, Files.readString(directory.resolve(module + ".tla")) + "Safe == TRUE\n");

    assertFalse(hasPassed());
  }

  @Test
  void anotherConfigurationOrExpectationHasNotPassed() throws IOException {
    assertFalse(passed.contains("main", tlc.checksum("Main", "INVARIANT Live\n", "holds")));
    assertFalse(passed.contains("main", tlc.checksum("Main", CONFIGURATION, "refutes Safe")));
  }

  private boolean hasPassed() throws IOException {
    return passed.contains("main", tlc.checksum("Main", CONFIGURATION, "holds"));
  }

  private void write(String module, String text) throws IOException {
    Files.writeString(directory.resolve(module + ".tla"), text);
  }
}

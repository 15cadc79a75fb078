package io.tidemark.jepsen.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.jepsen.nemesis.Faults;
import io.tidemark.jepsen.workload.Workload;
import io.tidemark.jepsen.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class MutantsTest {

  private static final Path CHECKOUT = Path.of("").toAbsolutePath().getParent();

  /**
   * A mutant whose source snippet no longer matches would abort a long run, so check them early.
   */
  @Test
  void everyMutationMatchesTheCurrentSources() throws IOException {
    for (Mutant mutant : Mutants.all()) {
      for (Mutant.Edit edit : mutant.edits()) {
        String source = Files.readString(CHECKOUT.resolve(edit.source()));
        int places = source.split(Pattern.quote(edit.found()), -1).length - 1;
        assertEquals(1, places, mutant.name() + " in " + edit.source() + ": " + edit.found());
      }
    }
  }

  @Test
  void everyMutantHasAWorkloadThatSupportsItsFaults() {
    for (Mutant mutant : Mutants.all()) {
      Workload workload = Workloads.of(mutant.workload());
      for (String fault : mutant.faults()) {
        assertTrue(workload.supports(Faults.of(fault).need()), mutant.name() + ": " + fault);
      }
    }
  }
}

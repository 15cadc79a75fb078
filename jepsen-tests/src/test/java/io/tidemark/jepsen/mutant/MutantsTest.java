package io.tidemark.jepsen.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
}

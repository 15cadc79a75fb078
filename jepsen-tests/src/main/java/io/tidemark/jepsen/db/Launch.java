package io.tidemark.jepsen.db;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the command that starts {@code tidemark}: the normal launcher, or one with a mutant's
 * classes first on the class path.
 */
final class Launch {

  private Launch() {}

  static List<String> words(DbPlan plan) {
    Path home = plan.distribution();
    if (plan.mutant() == null) {
      return List.of(home.resolve("tidemark").toString());
    }
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.add("@" + home.resolve("conf/jvm.options"));
    words.add("@" + home.resolve("conf/jvm-server.options"));
    // A mutant can't use the AOT cache, and most of its short life is startup.
    words.add("-XX:TieredStopAtLevel=1");
    words.add("-XX:-BytecodeVerificationRemote");
    words.add("-Dtidemark.home=" + home);
    words.add("-cp");
    words.add(
        "%s:%s:%s/*".formatted(plan.mutant(), home.resolve("tidemark.jar"), home.resolve("lib")));
    words.add("io.tidemark.tools.Tidemark");
    return List.copyOf(words);
  }
}

package io.tidemark.jepsen.os;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The prerequisites and the speed of the machine that runs the tests. */
public final class Machine {
  private static final Map<String, String> PACKAGES =
      new TreeMap<>(
          Map.of(
              "curl",
              "curl",
              "ip",
              "iproute2",
              "tc",
              "iproute2",
              "nft",
              "nftables",
              "faketime",
              "faketime",
              "gnuplot",
              "gnuplot-nox",
              "python3",
              "python3"));

  private Machine() {}

  /** Returns the missing prerequisites and how to get them. */
  public static List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (!System.getProperty("os.name").equals("Linux")) {
      missing.add("Linux, for its network namespaces");
    }
    if (!"root".equals(System.getProperty("user.name"))) {
      missing.add("root, to make hosts with networks, clocks and disks of their own");
    }
    PACKAGES.forEach((command, name) -> {
      if (!isOnPath(command)) {
        missing.add("the command %s: install the package %s".formatted(command, name));
      }
    });
    return missing;
  }

  /** Returns whether a C compiler is available, which power cuts and disk stalls require. */
  public static boolean hasCompiler() {
    return isOnPath("cc") && Files.exists(Path.of("/usr/include/stdio.h"));
  }

  /** Measures how many times slower than the reference the cores are now, which is at least 1. */
  public static double slowdown() {
    Path script = Path.of(System.getProperty("tidemark.root", ""), "packaging", "slowdown");
    return Double.parseDouble(Shell.run(script.toString()));
  }

  private static boolean isOnPath(String command) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, command)));
  }
}

package io.tidemark.jepsen.db;

import io.tidemark.jepsen.os.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;

/** One node's view of DNS: a hosts file that its JVM reads at each lookup. */
public final class HostNames {

  private final Path file;
  private final Map<String, String> addresses = new TreeMap<>();

  HostNames(Path file) {
    this.file = file;
    addresses.put("localhost", "127.0.0.1");
    addresses.put(Shell.run("uname", "-n").strip(), "127.0.0.1");
  }

  /** Makes a name resolve to an IP address, within a second. */
  public synchronized void resolve(String name, String address) {
    addresses.put(name, address);
    try {
      Path next = file.resolveSibling(file.getFileName() + ".next");
      Files.write(
          next, addresses.entrySet().stream().map(e -> e.getValue() + " " + e.getKey()).toList());
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the environment variables that make a JVM use this file. */
  Map<String, String> variables() {
    return Map.of(
        "JDK_JAVA_OPTIONS",
        "\"-Djdk.net.hosts.file=%s\" -Dsun.net.inetaddr.ttl=1 -Dnetworkaddress.cache.ttl=1"
            .formatted(file));
  }
}

package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Stand-ins for Debian hosts: each is a loopback address and a directory. The script {@code
 * loopback-ssh} plays ssh, scp and apt, and this class plays systemd, without its user and sandbox.
 */
final class LoopbackHosts implements AutoCloseable {
  private static final Path DEBIAN = Path.of("../packaging/debian").toAbsolutePath();
  private static final Path SSH = Path.of("src/test/resources/loopback-ssh");

  private final Path directory;
  private final Path programs;
  private final List<String> addresses;
  private final Map<String, String> variables;
  private final Map<String, RealProcess> services = new TreeMap<>();

  /** Creates empty hosts, whose processes all get these variables. */
  LoopbackHosts(Path directory, List<String> addresses, Map<String, String> variables)
      throws IOException {
    this.directory = directory;
    this.addresses = addresses;
    this.variables = variables;
    programs = Files.createDirectories(directory.resolve("bin"));
    Files.createSymbolicLink(programs.resolve("tidemark"), RealProcess.launcher());
    for (String name : List.of("ssh", "scp")) {
      Files.setPosixFilePermissions(
          Files.copy(SSH, programs.resolve(name)), PosixFilePermissions.fromString("rwx------"));
    }
    for (String address : addresses) {
      create(address);
    }
  }

  private void create(String address) throws IOException {
    Files.createDirectories(file(address, "/root"));
    Files.createDirectories(file(address, "/tmp"));
  }

  /** Replaces a host with an empty one at the same address. */
  void replace(String address) throws IOException {
    stopService(address);
    services.remove(address);
    Files.move(file(address, ""), directory.resolve(address + ".lost"));
    create(address);
  }

  /** Opens a shell in which ssh and scp lead to these hosts, and to no others. */
  Terminal openTerminal(Path workingDirectory) throws IOException {
    Map<String, String> all = new HashMap<>(variables);
    all.put("PATH", programs + ":" + System.getenv("PATH"));
    all.put("HOSTS", directory.toString());
    all.put("DEBIAN", DEBIAN.toString());
    return new Terminal(workingDirectory, all);
  }

  Path file(String address, String absolutePath) {
    return directory.resolve(address + absolutePath);
  }

  /** Starts the services that were enabled since the last call. */
  void startEnabledServices() throws IOException {
    for (String address : addresses) {
      if (Files.exists(file(address, "/enabled")) && !services.containsKey(address)) {
        services.put(address, startService(address));
      }
    }
  }

  /** Ends a host's service for good. */
  void stopService(String address) {
    services.get(address).close();
  }

  /** Takes the command and the environment from the package's unit. */
  private RealProcess startService(String address) throws IOException {
    Properties unit = unit();
    List<String> words = new ArrayList<>(List.of(unit.getProperty("ExecStart").split(" ")));
    assertEquals("/usr/lib/tidemark/tidemark", words.removeFirst());
    words.replaceAll(word -> word.startsWith("/") ? file(address, word).toString() : word);
    words.add("--exit-on-stdin-close");
    Map<String, String> all = new HashMap<>(variables);
    read(file(address, unit.getProperty("EnvironmentFile").replaceFirst("^-", "")))
        .forEach((name, value) -> all.put(name.toString(), value.toString()));
    return RealProcess.start(file(address, "/journal"), all, words);
  }

  /** Returns the settings of the package's systemd unit. */
  static Properties unit() throws IOException {
    return read(DEBIAN.resolve("tidemark.service"));
  }

  private static Properties read(Path file) throws IOException {
    try (Reader reader = Files.newBufferedReader(file)) {
      Properties properties = new Properties();
      properties.load(reader);
      return properties;
    }
  }

  String journals() {
    return services.values().stream().map(RealProcess::output).collect(Collectors.joining("\n"));
  }

  @Override
  public void close() {
    services.values().forEach(RealProcess::close);
  }
}

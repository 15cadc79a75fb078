package io.tidemark.jepsen.db;

import io.tidemark.jepsen.os.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A CA and node certificates for one run, with which the nodes authenticate each other. */
final class PeerCertificates {
  private final Path directory;

  private PeerCertificates(Path directory) {
    this.directory = directory;
  }

  /**
   * Creates the certificates as an operator would.
   *
   * @param directory a new directory for all of them
   */
  static PeerCertificates make(DbPlan plan, Path directory, List<String> nodes) {
    PeerCertificates made = new PeerCertificates(directory);
    made.command(plan, Stream.of("init"));
    made.command(plan, Stream.concat(Stream.of("issue"), nodes.stream()));
    if (plan.issuers() > 0) {
      made.command(plan, Stream.of("issue", "--issuer"));
    }
    return made;
  }

  private void command(DbPlan plan, Stream<String> arguments) {
    List<String> words = new ArrayList<>(Launch.words(plan));
    words.add("certs");
    words.addAll(arguments.toList());
    words.addAll(List.of("--dir", directory.toString()));
    Shell.run(words.toArray(new String[0]));
  }

  /** Returns the flags that make a node require certificates from its peers. */
  List<String> flags(String node) {
    return flags(directory.resolve(node), "node");
  }

  /** Returns the same flags for an issuer. */
  List<String> issuerFlags() {
    return flags(directory.resolve("issuer"), "issuer");
  }

  private static List<String> flags(Path own, String file) {
    return List.of(
        "--peer-tls-mode",
        "required",
        "--peer-tls-certificate",
        own.resolve(file + ".crt").toString(),
        "--peer-tls-key",
        own.resolve(file + ".key").toString(),
        "--peer-tls-authority",
        own.resolve("authority.crt").toString());
  }
}

package io.tidemark.tools.certs;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.tls.HostNames;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of commands that work on a certificate directory. */
abstract class FolderCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      defaultValue = "certs",
      description = "The CA's folder (default: ${DEFAULT-VALUE}).")
  private Path dir = Path.of("certs");

  /** Runs the command on the directory. */
  abstract void run(CertificateFolder folder) throws CertificateRefusedException, IOException;

  @Override
  public final Integer call() {
    try {
      run(new CertificateFolder(dir));
      return 0;
    } catch (CertificateRefusedException e) {
      return fail(e.exitCode(), String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return fail(CertificateRefusedException.FAILED, "%s can't be used: %s".formatted(dir, e));
    }
  }

  private int fail(int exitCode, String why) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(spec.qualifiedName() + ": " + why);
    err.flush();
    return exitCode;
  }

  final void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text);
    out.flush();
  }

  final void print(CertificateFolder.Found made) {
    if (made.isIssuer()) {
      print(
          "%s is the certificate of all issuer nodes, until %s".formatted(made.file(), date(made)));
      return;
    }
    if (made.isHttps()) {
      print(
          "%s is the HTTPS certificate for %s, until %s"
              .formatted(made.file(), HostNames.in(made.certificate()), date(made)));
      return;
    }
    print(
        "%s is the certificate of node %s, until %s"
            .formatted(made.file(), made.owner(), date(made)));
  }

  final ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  static String date(CertificateFolder.Found found) {
    return found.end().atOffset(ZoneOffset.UTC).toLocalDate().toString();
  }

  /**
   * Parses node names.
   *
   * @throws ParameterException if a name is invalid
   */
  final List<NodeName> nodes(List<String> names) {
    List<NodeName> nodes = new ArrayList<>();
    for (String name : names) {
      try {
        nodes.add(new NodeName(name));
      } catch (IllegalArgumentException e) {
        throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
      }
    }
    return nodes.stream().distinct().toList();
  }

  /**
   * @throws ParameterException if one is neither a DNS name nor an IP address
   */
  final HostNames hosts(List<String> hosts) {
    try {
      return new HostNames(hosts);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--host: " + e.getMessage(), e);
    }
  }

  /**
   * @throws ParameterException if {@code days} is not positive
   */
  final Duration life(int days) {
    if (days < 1) {
      throw new ParameterException(
          spec.commandLine(), "--days %d: must be 1 or more".formatted(days));
    }
    return Duration.ofDays(days);
  }
}

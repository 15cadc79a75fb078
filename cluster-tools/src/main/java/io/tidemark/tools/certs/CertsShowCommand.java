package io.tidemark.tools.certs;

import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;

/** Lists certificates and their expiry dates. */
@Command(
    name = "show",
    description = "List the certificates in a folder, with their expiry dates.",
    footer = {"", "Example:", "  tidemark certs show -o json"})
final class CertsShowCommand extends FolderCommand {

  private static final String ROW = "%-20s  %-10s  %5s  %s";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "One of ${COMPLETION-CANDIDATES} (default: table).")
  private Output output = Output.TABLE;

  /** The output format. */
  enum Output {
    TABLE,
    JSON,
    PLAIN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Override
  void run(CertificateFolder folder) throws CertificateRefusedException, IOException {
    List<CertificateFolder.Found> all = folder.all();
    switch (output) {
      case TABLE -> {
        print(ROW.formatted("OWNER", "UNTIL", "DAYS", "FILE"));
        all.forEach(one -> print(row(ROW, one)));
      }
      case PLAIN -> all.forEach(one -> print(row("%s\t%s\t%s\t%s", one)));
      case JSON -> print(json(all));
    }
  }

  private static String row(String format, CertificateFolder.Found one) {
    return format.formatted(one.owner(), date(one), daysLeft(one), one.file());
  }

  private static String json(List<CertificateFolder.Found> all) {
    ArrayNode array = ApiJson.MAPPER.createArrayNode();
    for (CertificateFolder.Found one : all) {
      array
          .addObject()
          .put("owner", one.owner())
          .put("until", one.end().toString())
          .put("days_left", daysLeft(one))
          .put("file", one.file().toString());
    }
    return array.toString();
  }

  /** Returns the whole days until expiry, or a negative number after it. */
  private static long daysLeft(CertificateFolder.Found one) {
    return Math.floorDiv(Duration.between(Instant.now(), one.end()).toSeconds(), 86_400);
  }
}

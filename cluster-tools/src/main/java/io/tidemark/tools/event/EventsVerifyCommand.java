package io.tidemark.tools.event;

import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.JsonErrors;
import io.tidemark.node.support.UnicodeText;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Verifies exported events. */
@Command(
    name = "verify",
    description = {
      "Verify files written by 'tidemark events export' or 'tidemark ship', without a"
          + " cluster.",
      "Finds every line that was changed, added or removed."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark events verify events.jsonl",
      "  tidemark events verify events.jsonl --keys jwks.json",
      "  tidemark events verify /var/log/tidemark-events/*.gz"
    })
final class EventsVerifyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "The event files, oldest first. They may be gzipped.")
  private List<Path> files = List.of();

  @MayBeEmpty
  @Option(
      names = "--after",
      paramLabel = "ID",
      description =
          "The event that precedes the first file (default: the files start at the first"
              + " event).")
  private String after = "";

  @Option(
      names = "--keys",
      paramLabel = "FILE",
      description =
          "The cluster's public keys, saved from /.well-known/jwks.json at the time of the"
              + " export. Use this to verify that the cluster made the signature.")
  private @Nullable Path keys;

  @Override
  public Integer call() {
    ChainCheck check = new ChainCheck(after);
    List<String> findings = new ArrayList<>();
    for (Path file : files) {
      try (InputStream in = EventFile.open(file)) {
        check.read(in);
        check.takeFindings().forEach(finding -> findings.add(file + ": " + finding));
        CheckpointLine signed = check.checkpoint();
        if (signed != null && keys != null && !isKnown(signed, keys)) {
          findings.add(
              "%s: the signature is by key %s, which is not in %s"
                  .formatted(file, signed.keyId(), keys));
        }
      } catch (JacksonException e) {
        findings.add("%s is not valid JSON: %s".formatted(keys, JsonErrors.describe(e)));
      } catch (IOException e) {
        findings.add("%s can't be read: %s".formatted(file, e.getMessage()));
      }
    }
    CheckpointLine signed = check.checkpoint();
    if (!findings.isEmpty() || signed == null) {
      return CommandOutput.fail(spec, new Failure(ExitCode.FAILED, findings));
    }
    CommandOutput.print(
        spec,
        "whole: %d events up to %s, signed by key %s of %s%s"
            .formatted(
                check.events(),
                signed.event(),
                signed.keyId(),
                signed.issuer(),
                keys == null ? "; --keys proves that the key is the cluster's" : ""));
    return ExitCode.OK.code();
  }

  private static boolean isKnown(CheckpointLine signed, Path keys) throws IOException {
    JsonNode known = ApiJson.readInput(UnicodeText.decode(Files.readAllBytes(keys)));
    return CheckpointLine.keyIn(known, signed.keyId()).equals(signed.key());
  }
}

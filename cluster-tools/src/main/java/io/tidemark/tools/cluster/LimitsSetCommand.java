package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.LimitsRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Changes the limits of the history. */
@Command(
    name = "set",
    description = {
      "Change the limits of documents, transactions or idempotency records.",
      "A limit below the current use refuses new ones. Omitted limits keep their values."
    },
    footer = {"", "Example:", "  tidemark cluster limits set --documents 5000000000"})
final class LimitsSetCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(names = "--documents", paramLabel = "N", description = "How many refs can have a number.")
  private @Nullable Long documents;

  @Option(
      names = "--transactions",
      paramLabel = "N",
      description = "How many transactions can be stored.")
  private @Nullable Long transactions;

  @Option(
      names = "--idempotency-records",
      paramLabel = "N",
      description = "How many results of requests with an idempotency key can be stored.")
  private @Nullable Long idempotencyRecords;

  @Option(
      names = "--second-spellings",
      description = "Make a second spelling of a new Redis key another counter, for good.")
  private @Nullable Boolean secondSpellings;

  @Override
  public Integer call() {
    if (documents == null
        && transactions == null
        && idempotencyRecords == null
        && secondSpellings == null) {
      throw new ParameterException(
          spec.commandLine(),
          "give --documents, --transactions, --idempotency-records or --second-spellings");
    }
    ApiCall call =
        ApiCall.mutation(
            "PATCH",
            LimitsCommand.PATH,
            new LimitsRequest(documents, transactions, idempotencyRecords, secondSpellings));
    return LimitsCommand.print(spec, client, client.call(call));
  }
}

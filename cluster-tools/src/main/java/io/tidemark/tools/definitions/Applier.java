package io.tidemark.tools.definitions;

import io.tidemark.http.api.definition.Definition.ObjectType;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.CommandHints;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.definitions.DefinitionsApi.PutResponse;
import io.tidemark.tools.definitions.Plan.Step;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Makes the steps of one plan, and stops at the first failure. Each step is one conditional write,
 * so a new plan has exactly the steps that are left.
 */
final class Applier {
  private final DefinitionsApi api;
  private final Plan plan;
  private final Consumer<String> report;
  private final Progress progress;
  private final AtomicReference<@Nullable Failed> failed = new AtomicReference<>();

  private record Failed(Subject subject, ApiResult result) {}

  /**
   * @param report receives lines of progress, and warnings that the plan didn't have
   */
  Applier(DefinitionsApi api, Plan plan, Consumer<String> report) {
    this.api = api;
    this.plan = plan;
    this.report = report;
    this.progress = new Progress("applied", plan.steps().size(), report);
  }

  /** Refuses a plan with a step that the caller may only try. */
  void requirePermitted() throws DefinitionsException {
    for (Step step : plan.steps()) {
      if (!step.change().permitted()) {
        Subject subject = step.entry().subject();
        throw new DefinitionsException(
            Failure.of(
                ExitCode.NOT_ALLOWED,
                "nothing was changed: changing %s needs a key with the role %s"
                    .formatted(
                        subject,
                        subject.type() == ObjectType.TOKEN_ISSUER ? "root" : "config-writer")));
      }
    }
  }

  void apply() throws DefinitionsException {
    requirePermitted();
    for (ObjectType type : ObjectType.values()) {
      plan.steps().stream()
          .filter(step -> step.entry().subject().type() == type)
          .takeWhile(_ -> failed.get() == null)
          .gather(
              Gatherers.mapConcurrent(
                  // Each token issuer was judged after those before it.
                  type == ObjectType.TOKEN_ISSUER ? 1 : DefinitionsApi.REQUESTS_AT_ONCE,
                  this::make))
          .flatMap(List::stream)
          .forEach(report);
    }
    Failed first = failed.get();
    if (first != null) {
      throw stoppedBy(first);
    }
  }

  /** Returns the new warnings, such as that two new namespaces can print the same IDs. */
  private List<String> make(Step step) {
    if (failed.get() != null) {
      return List.of();
    }
    Subject subject = step.entry().subject();
    ApiResult result = api.write(step.entry(), step.change());
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      failed.compareAndSet(null, new Failed(subject, result));
      return List.of();
    }
    progress.advance();
    return Objects.requireNonNullElse(response.as(PutResponse.class).warnings(), List.<String>of())
        .stream()
        .filter(warning -> !step.warnings().contains(warning))
        .map(warning -> "warning: %s: %s".formatted(subject, CommandHints.forCommands(warning)))
        .toList();
  }

  private DefinitionsException stoppedBy(Failed first) {
    Failure failure = DefinitionsApi.failureOf(first.result());
    List<String> lines = new ArrayList<>();
    lines.add(
        "stopped after %d of %d changes; run the command again to plan and make the rest"
            .formatted(progress.done(), plan.steps().size()));
    if (first.result() instanceof ApiResult.Response response
        && response.status() == HttpURLConnection.HTTP_PRECON_FAILED) {
      lines.add(first.subject() + " was changed by someone else after the plan was made");
    } else if (first.result() instanceof ApiResult.Unknown unknown) {
      lines.add("%s may have been changed: %s".formatted(first.subject(), unknown.reason()));
    } else {
      lines.add(first.subject() + ": " + String.join("\n", failure.lines()));
    }
    return new DefinitionsException(new Failure(failure.exitCode(), lines));
  }
}

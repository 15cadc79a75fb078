package io.tidemark.tools.definitions;

import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.api.definition.ChangePlan.Action;
import io.tidemark.http.api.definition.Definition;
import io.tidemark.http.api.definition.Definition.ObjectType;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.CommandHints;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.definitions.DefinitionsApi.Assumed;
import io.tidemark.tools.definitions.DefinitionsApi.PutResponse;
import io.tidemark.tools.definitions.DefinitionsFile.FileEntry;
import io.tidemark.tools.definitions.Plan.Step;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Makes one plan. An object that reads exactly as the cluster lists it is unchanged, and the server
 * judges every other one in a dry run.
 */
final class Planner {
  private final DefinitionsApi api;
  private final DefinitionsFile file;
  private final Consumer<String> report;
  private final Map<Subject, Definition> stored = new LinkedHashMap<>();
  private final Set<String> plannedTenants = new HashSet<>();
  private final Queue<Mistake> mistakes = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Failure failure;

  private record Mistake(FileEntry entry, int line, String cause, ExitCode exitCode) {}

  /**
   * @param report receives lines of progress
   */
  Planner(DefinitionsApi api, DefinitionsFile file, Consumer<String> report) {
    this.api = api;
    this.file = file;
    this.report = report;
  }

  /**
   * Returns the plan, or throws all that the server refuses.
   *
   * @param tenant the only one to compare
   */
  Plan plan(Optional<String> tenant) throws DefinitionsException {
    List<FileEntry> entries =
        file.entries().stream()
            .filter(entry -> tenant.map(entry.tenant()::equals).orElse(true))
            .toList();
    if (tenant.isPresent() && entries.isEmpty()) {
      throw new DefinitionsException(
          "the file has no tenant %s; check --tenant or TIDEMARK_TENANT".formatted(tenant.get()));
    }
    api.list(tenant).forEach(definition -> stored.put(Subject.of(definition), definition));
    List<Step> steps = steps(entries);
    throwIfRefused();
    entries.forEach(entry -> stored.remove(entry.subject()));
    return new Plan(
        steps,
        entries.size() - steps.size(),
        stored.values().stream().filter(each -> !Export.isBuiltIn(each)).toList());
  }

  private List<Step> steps(List<FileEntry> entries) {
    List<FileEntry> differing = new ArrayList<>(entries.stream().filter(this::differs).toList());
    Progress progress = new Progress("planned", differing.size(), report);
    List<Step> steps =
        new ArrayList<>(judge(only(ObjectType.TENANT, differing), _ -> Assumed.NOTHING, progress));
    steps.forEach(step -> plannedTenants.add(step.entry().tenant()));
    // What a refused tenant contains could only repeat that refusal.
    Set<String> refused =
        mistakes.stream().map(mistake -> mistake.entry().tenant()).collect(Collectors.toSet());
    differing.removeIf(entry -> refused.contains(entry.tenant()));

    List<Map<String, Object>> issuers = new ArrayList<>();
    for (FileEntry issuer : only(ObjectType.TOKEN_ISSUER, differing)) {
      for (Step step : judge(List.of(issuer), each -> assumed(each, issuers), progress)) {
        steps.add(step);
        Map<String, Object> named = new HashMap<>(step.change().after());
        named.put("name", issuer.subject().name());
        issuers.add(named);
      }
    }

    List<Step> namespaces =
        judge(only(ObjectType.NAMESPACE, differing), each -> assumed(each, List.of()), progress);
    requireRoom(only(ObjectType.TENANT, entries), namespaces);
    steps.addAll(namespaces);
    return steps;
  }

  private boolean differs(FileEntry entry) {
    Definition definition = stored.get(entry.subject());
    return definition == null || !definition.fields().equals(entry.fields().plain());
  }

  private Assumed assumed(FileEntry entry, List<Map<String, Object>> issuers) {
    return new Assumed(plannedTenants.contains(entry.tenant()), 0, issuers);
  }

  /** Each new namespace was judged alone, but all of them must fit their tenant's limits. */
  private void requireRoom(List<FileEntry> tenants, List<Step> namespaces) {
    Map<String, Long> created =
        namespaces.stream()
            .filter(step -> step.is(Action.CREATE))
            .collect(Collectors.groupingBy(step -> step.entry().tenant(), Collectors.counting()));
    List<FileEntry> limited =
        tenants.stream()
            .filter(
                each -> created.containsKey(each.tenant()) && !each.fields().members().isEmpty())
            .toList();
    var _ =
        judge(
            limited,
            each -> new Assumed(false, created.getOrDefault(each.tenant(), 0L), List.of()),
            new Progress("checked the limits of", limited.size(), report));
  }

  /** Returns the steps that change something, and records the refusals. */
  private List<Step> judge(
      List<FileEntry> entries, Function<FileEntry, Assumed> assumed, Progress progress) {
    return entries.stream()
        .takeWhile(_ -> failure == null)
        .gather(
            Gatherers.mapConcurrent(
                DefinitionsApi.REQUESTS_AT_ONCE,
                entry -> {
                  Optional<Step> step = stepOf(entry, api.dryRun(entry, assumed.apply(entry)));
                  progress.advance();
                  return step;
                }))
        .flatMap(Optional::stream)
        .filter(step -> !step.is(Action.NONE))
        .toList();
  }

  private Optional<Step> stepOf(FileEntry entry, ApiResult result) {
    if (result instanceof ApiResult.Response response && response.succeeded()) {
      PutResponse body = response.as(PutResponse.class);
      ChangePlan change = Objects.requireNonNull(body.plan(), "the dry run returned no plan");
      return Optional.of(
          new Step(entry, change, Objects.requireNonNullElse(body.warnings(), List.of())));
    }
    Failure failed = DefinitionsApi.failureOf(result);
    if (result instanceof ApiResult.Response response && isAboutTheFile(response)) {
      addMistakes(entry, response, failed);
    } else {
      List<String> lines = new ArrayList<>(failed.lines());
      lines.set(0, "nothing was changed: %s: %s".formatted(entry.subject(), lines.getFirst()));
      boolean inDoubt = failed.exitCode() == ExitCode.OUTCOME_UNKNOWN; // A dry run never is.
      failure = new Failure(inDoubt ? ExitCode.FAILED : failed.exitCode(), lines);
    }
    return Optional.empty();
  }

  /** Other failures are about the caller or the cluster, and the next request would fail too. */
  private static boolean isAboutTheFile(ApiResult.Response response) {
    String code = response.tryAs(ProblemDetails.class).map(ProblemDetails::code).orElse("");
    return response.status() < HttpURLConnection.HTTP_INTERNAL_ERROR
        && response.status() != HttpURLConnection.HTTP_UNAUTHORIZED
        && !code.isEmpty()
        && !code.equals("not_allowed");
  }

  private void addMistakes(FileEntry entry, ApiResult.Response response, Failure refusal) {
    List<ProblemDetails.FieldError> errors =
        response.tryAs(ProblemDetails.class).map(ProblemDetails::errors).orElse(List.of());
    // For a conflict, the detail has the way out.
    if (errors.isEmpty() || refusal.exitCode() == ExitCode.CONFLICT) {
      int line = entry.fields().lineOf(errors.isEmpty() ? "" : errors.getFirst().field());
      String cause = CommandHints.forTenant(refusal.lines().getFirst(), entry.tenant());
      mistakes.add(new Mistake(entry, line, cause, refusal.exitCode()));
      return;
    }
    for (ProblemDetails.FieldError error : errors) {
      String cause =
          error.field()
              + " "
              + CommandHints.forCommands(error.detail())
                  .replace(
                      "a field of this request", "a known field; check its name and indentation")
                  .replaceFirst(
                      "must be (a string|an array of strings), not .*", "$0; put it in quotes");
      mistakes.add(
          new Mistake(entry, entry.fields().lineOf(error.field()), cause, refusal.exitCode()));
    }
  }

  private void throwIfRefused() throws DefinitionsException {
    Failure failed = failure;
    if (failed != null) {
      throw new DefinitionsException(failed);
    }
    List<Mistake> sorted =
        mistakes.stream()
            .sorted(
                Comparator.comparingInt(Mistake::line)
                    .thenComparingInt(mistake -> mistake.entry().fields().line()))
            .toList();
    if (!sorted.isEmpty()) {
      throw DefinitionsException.ofMistakes(
          sorted.getFirst().exitCode(),
          sorted.stream()
              .map(each -> file.at(each.line(), each.entry().subject() + ": " + each.cause()))
              .toList());
    }
  }

  private static List<FileEntry> only(ObjectType type, List<FileEntry> entries) {
    return entries.stream().filter(entry -> entry.subject().type() == type).toList();
  }
}

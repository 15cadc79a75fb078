package io.tidemark.tools.definitions;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.api.definition.ChangePlan.Action;
import io.tidemark.http.api.definition.Definition;
import io.tidemark.http.api.definition.Definition.ObjectType;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.tools.client.CommandHints;
import io.tidemark.tools.definitions.Plan.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Shows a plan. As text, its first column is that of a diff, so code review tools color it. */
final class PlanOutput {
  private static final int NOT_IN_FILE_SHOWN_MAX = 50;
  private static final Pattern WORD = Pattern.compile("[\\w*][\\w*./:@-]*");

  private record JsonPlan(List<JsonStep> changes, int unchanged, List<Definition> notInFile) {}

  private record JsonStep(
      String type,
      String tenant,
      String name,
      @JsonUnwrapped ChangePlan plan,
      List<String> warnings) {}

  private PlanOutput() {}

  static String json(Plan plan) {
    List<JsonStep> changes =
        plan.steps().stream()
            .map(step ->
                new JsonStep(
                    ApiNames.of(step.entry().subject().type()),
                    step.entry().tenant(),
                    step.entry().subject().name(),
                    step.change(),
                    step.warnings()))
            .toList();
    return ApiJson.MAPPER.writeValueAsString(
        new JsonPlan(changes, plan.unchanged(), plan.notInFile()));
  }

  static String text(Plan plan) {
    List<String> lines = new ArrayList<>();
    for (Step step : plan.steps()) {
      addStep(lines, step);
      lines.add("");
    }
    List<Definition> others = plan.notInFile();
    others.stream()
        .limit(NOT_IN_FILE_SHOWN_MAX)
        .forEach(
            each -> lines.add("? %s is not in the file, and stays".formatted(Subject.of(each))));
    if (others.size() > NOT_IN_FILE_SHOWN_MAX) {
      lines.add(
          "? and %d more, which -o json lists".formatted(others.size() - NOT_IN_FILE_SHOWN_MAX));
    }
    if (!others.isEmpty()) {
      lines.add("");
    }
    lines.add(summary(plan));
    return String.join("\n", lines);
  }

  private static String summary(Plan plan) {
    if (plan.steps().isEmpty()) {
      return "No changes: %d unchanged.".formatted(plan.unchanged());
    }
    long created = plan.steps().stream().filter(step -> step.is(Action.CREATE)).count();
    return "Plan: %d to create, %d to change, %d unchanged%s."
        .formatted(
            created,
            plan.steps().size() - created,
            plan.unchanged(),
            plan.marked() == 0 ? "" : "; %d to confirm, marked with !".formatted(plan.marked()));
  }

  private static void addStep(List<String> lines, Step step) {
    ChangePlan change = step.change();
    Subject subject = step.entry().subject();
    lines.add("%s %s %s".formatted(step.is(Action.UPDATE) ? "~" : "+", change.action(), subject));
    Map<String, String> before = flattened(change.before());
    Map<String, String> after = flattened(change.after());
    Set<String> fields = new LinkedHashSet<>(after.keySet());
    fields.addAll(before.keySet());
    for (String field : fields) {
      if (!Objects.equals(before.get(field), after.get(field))) {
        if (before.containsKey(field)) {
          lines.add("-     %s: %s".formatted(field, before.get(field)));
        }
        if (after.containsKey(field)) {
          lines.add("+     %s: %s".formatted(field, after.get(field)));
        }
      }
    }
    change.irreversible().forEach(text -> lines.add("!     can't be undone: " + oneLine(text)));
    change
        .removedSafeguards()
        .forEach(text -> lines.add("!     removes a safeguard: " + oneLine(text)));
    step.warnings().stream()
        .filter(text ->
            !change.irreversible().contains(text) && !change.removedSafeguards().contains(text))
        .forEach(text -> lines.add("      warning: " + oneLine(text)));
    if (subject.type() == ObjectType.TOKEN_ISSUER && !change.permitted()) {
      lines.add("      applying this needs a root key");
    }
  }

  /** A message can quote the file, which must not add lines to the plan that a reviewer trusts. */
  private static String oneLine(String message) {
    return CommandHints.forCommands(message).replaceAll("\\p{Cc}", " ");
  }

  /** Returns the text of each value by its path, such as {@code grants[0].role}. */
  private static Map<String, String> flattened(Map<String, Object> fields) {
    Map<String, String> values = new LinkedHashMap<>();
    flatten("", ApiJson.MAPPER.valueToTree(fields), values);
    return values;
  }

  private static void flatten(String path, JsonNode value, Map<String, String> into) {
    if (value.isObject()) {
      String prefix = path.isEmpty() ? "" : path + ".";
      value.forEachEntry((name, member) -> flatten(prefix + word(name), member, into));
    } else if (value.isArray() && value.path(0).isObject()) {
      for (int i = 0; i < value.size(); i++) {
        flatten(path + "[" + i + "]", value.get(i), into);
      }
    } else if (value.isArray()) {
      into.put(
          path,
          value.valueStream().map(PlanOutput::text).collect(Collectors.joining(", ", "[", "]")));
    } else {
      into.put(path, text(value));
    }
  }

  private static String text(JsonNode value) {
    return value.isString() ? word(value.asString()) : value.toString();
  }

  private static String word(String text) {
    return WORD.matcher(text).matches() ? text : ApiJson.MAPPER.writeValueAsString(text);
  }
}

package io.tidemark.tools.definitions;

import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.api.definition.ChangePlan.Action;
import io.tidemark.http.api.definition.Definition;
import io.tidemark.http.json.ApiNames;
import io.tidemark.tools.definitions.DefinitionsFile.FileEntry;
import java.util.List;

/**
 * The differences between a file and a cluster.
 *
 * @param steps in the order in which they can be made
 * @param unchanged how many objects of the file need no step
 * @param notInFile the objects that only the cluster has
 */
record Plan(List<Step> steps, int unchanged, List<Definition> notInFile) {

  /** An object of the file, and what the server says of storing it. */
  record Step(FileEntry entry, ChangePlan change, List<String> warnings) {

    boolean is(Action action) {
      return change.action().equals(ApiNames.of(action));
    }

    /** Returns whether it needs a confirmation. */
    boolean isMarked() {
      return !change.irreversible().isEmpty() || !change.removedSafeguards().isEmpty();
    }
  }

  long marked() {
    return steps.stream().filter(Step::isMarked).count();
  }
}

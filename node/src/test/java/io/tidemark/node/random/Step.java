package io.tidemark.node.random;

import java.util.List;

/**
 * One request or event of a script. All its random choices are made when it is created. What
 * depends on the state, such as the ID to import, is worked out when it runs, so a step stays
 * meaningful if the steps before it are removed.
 */
@FunctionalInterface
interface Step {
  void run(Client client);

  /** Joins steps, so that no time passes and no reads are checked between them. */
  static Step of(Step... steps) {
    return client -> List.of(steps).forEach(step -> step.run(client));
  }

  /**
   * Two requests on different nodes. The second one is decided after the first has read the state,
   * but before the first one's entry reaches the log.
   */
  record Overtaken(Step slow, Step fast) implements Step {
    @Override
    public void run(Client client) {
      EncodedLog log = client.cluster().log();
      log.beforeNextEntryOfListener(() -> fast.run(client));
      slow.run(client.ofListener());
      log.beforeNextEntryOfListener(null);
    }
  }
}

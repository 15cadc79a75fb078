package io.tidemark.node.config;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** Changes single settings of a configuration. */
public final class NodeConfigs {

  private NodeConfigs() {}

  /** Returns a copy in which the named record component has another value. */
  public static NodeConfig with(NodeConfig config, String component, Object value) {
    RecordComponent[] components = NodeConfig.class.getRecordComponents();
    Object[] values = new Object[components.length];
    try {
      NodeConfig.class.getMethod(component); // Fails for a misspelled name.
      for (int i = 0; i < values.length; i++) {
        RecordComponent each = components[i];
        values[i] = each.getName().equals(component) ? value : each.getAccessor().invoke(config);
      }
      Class<?>[] types =
          Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      return NodeConfig.class.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("can't set " + component, e);
    }
  }
}

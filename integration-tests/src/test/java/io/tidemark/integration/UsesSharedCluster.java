package io.tidemark.integration;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Marks a test class that uses the {@link SharedCluster}. These classes run one after another. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith({SharedCluster.class, ClusterLogs.class})
@ResourceLock("shared cluster")
@Order(Integer.MAX_VALUE)
@interface UsesSharedCluster {}

package io.tidemark.findings;

/**
 * What identifies a finding in the metrics. Unlike its message, it stays the same while the finding
 * lasts. A label that doesn't apply is empty.
 *
 * @param cause a {@link Condition}
 * @param member the node that it concerns; Prometheus gives {@code node} to the one that reports it
 * @param subject the namespace, quota or limit that it concerns
 */
record FindingLabels(
    String check, String severity, String cause, String member, String tenant, String subject) {}

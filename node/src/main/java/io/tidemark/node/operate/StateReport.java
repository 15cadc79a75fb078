package io.tidemark.node.operate;

import io.tidemark.node.namespace.Risk;
import io.tidemark.node.register.compensation.FailingCalls.FailingCall;
import java.util.List;

/**
 * What an operator should know about the state that one member has applied.
 *
 * @param encrypted whether encryption at rest is enabled
 * @param refsHeld whether a restore still holds new refs in any namespace
 * @param deadLetters how many compensations need an operator
 * @param failingCalls the compensations that keep failing; possibly a few minutes old
 * @param risks the namespaces that need attention, the most urgent first
 * @param tenants as old as the failing calls
 */
public record StateReport(
    LimitService.Status limits,
    boolean encrypted,
    boolean refsHeld,
    long deadLetters,
    List<FailingCall> failingCalls,
    List<Risk> risks,
    TenantReport tenants) {}

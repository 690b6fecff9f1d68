package io.quiesce.steps.support;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.inventory.Stack;
import java.util.List;
import java.util.Map;

/**
 * What a stack in Java declares about itself. The inventory and the rules for diagrams need it before any run exists.
 * Its behaviour is a {@link StackSupport}.
 *
 * @param stack defines its name, and the inventory entries that its clusters may have
 * @param runbooks the start variables other than cluster and reason, by runbook id
 * @param packages patterns for the names of its own packages, which only its own procedure may upgrade
 * @param dataWarnings the codes of its warnings about clients, guests or unflushed data, which only people accept
 * @param refusedLayouts the codes of the blockers that say that its shutdown can never work on a cluster
 */
public record JavaStack(
        Stack stack,
        Map<String, Map<String, StartSetting>> runbooks,
        List<String> packages,
        List<FindingCode> dataWarnings,
        List<FindingCode> refusedLayouts) {}

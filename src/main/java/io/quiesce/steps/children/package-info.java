/**
 * The steps of a series: one runbook for each node of a cluster, one after the other, under one approval. The plan is
 * made of the children's plan-only runs. It knows no stack.
 */
@NullMarked
package io.quiesce.steps.children;

import org.jspecify.annotations.NullMarked;

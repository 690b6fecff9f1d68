/**
 * The steps of a series: one runbook for each node of a cluster, one after the other, under one approval. The plan is
 * made of the children's plan-only runs. It knows no stack.
 *
 * <p>Each child is a root run that borrows its parent's lock, and {@code ParentApproval} lets it pass its approval.
 * For a site, the turns are clusters in tiers; its run holds the site as a cluster without nodes, and its clusters
 * with it.
 */
@NullMarked
package io.quiesce.steps.children;

import org.jspecify.annotations.NullMarked;

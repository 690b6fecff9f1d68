/** The approval rules of clusters and sites, and the holds that people put on clusters. */
@NullMarked
package io.quiesce.run.approval;

import org.jspecify.annotations.NullMarked;

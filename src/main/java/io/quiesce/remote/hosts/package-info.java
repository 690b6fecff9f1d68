/**
 * Operations on any host, whatever its storage: shutting it down, and halting and starting its applications.
 */
@NullMarked
package io.quiesce.remote.hosts;

import org.jspecify.annotations.NullMarked;

/** Reads the files of the jar and of the watched folder, and groups them into runbooks. */
@NullMarked
package io.quiesce.runbooks.folder;

import org.jspecify.annotations.NullMarked;

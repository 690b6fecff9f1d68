/** How a node is reached: SSH, BMCs, secrets, and the commands that any Linux host understands. */
@NullMarked
package io.quiesce.remote;

import org.jspecify.annotations.NullMarked;

/** The checks that an editor draws: findings before the approval, gates after it. */
@NullMarked
package io.quiesce.steps.check;

import org.jspecify.annotations.NullMarked;

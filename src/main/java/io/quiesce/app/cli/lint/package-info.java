/** The command that applies the rules of a deployment to a folder. It has no rule of its own. */
@NullMarked
package io.quiesce.app.cli.lint;

import org.jspecify.annotations.NullMarked;

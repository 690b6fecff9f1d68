/** The command {@code verify}, which checks an audit export without a server. */
@NullMarked
package io.quiesce.app.cli.verify;

import org.jspecify.annotations.NullMarked;

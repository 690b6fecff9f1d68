/**
 * What all commands of the command line share: parsing, exit codes, and output for people or as JSON.
 *
 * <p>A command is a picocli class in a subpackage, and {@code start.Commands} lists it. It starts no Spring context,
 * and writes only the files that the user names.
 */
@NullMarked
package io.quiesce.app.cli;

import org.jspecify.annotations.NullMarked;

/**
 * Configures the engine so that a diagram runs no code in it, whatever the deployment rules let through.
 *
 * <p>Expressions read variables and compute dates. Scripts, DMN and CMMN are off, and the parser ignores every
 * extension that names a class or a listener. The package knows the engine and the allow-lists in
 * {@code runbooks.rules}.
 */
@NullMarked
package io.quiesce.runbooks.sandbox;

import org.jspecify.annotations.NullMarked;

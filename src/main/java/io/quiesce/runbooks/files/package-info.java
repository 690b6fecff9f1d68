/**
 * Converts the files of a deployment into a form that the engine can read.
 *
 * <p>Editors save diagrams and forms in several encodings, and under several extensions. This package decodes a file
 * and tells whether it holds a diagram. It also removes the attributes that make a parser load other files. It knows
 * the JDK and the BPMN parser.
 */
@NullMarked
package io.quiesce.runbooks.files;

import org.jspecify.annotations.NullMarked;

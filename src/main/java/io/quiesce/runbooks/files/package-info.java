/**
 * Converts the files of a deployment into a form that the engine can read.
 *
 * <p>Editors save diagrams and forms in several encodings, and under several extensions. This package decodes a file
 * and tells whether it holds a diagram. It finds the scripts among the files, and reads their headers.
 * It also removes the attributes that make a parser load other files. It knows the JDK, {@code command}
 * and the BPMN parser.
 */
@NullMarked
package io.quiesce.runbooks.files;

import org.jspecify.annotations.NullMarked;

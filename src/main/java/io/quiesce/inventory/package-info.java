/**
 * The clusters and their nodes, read from one file and checked as a whole.
 *
 * <p>The package knows the JDK, the YAML reader and {@code command}, which fills facts into command lines. It sends
 * nothing to a node.
 *
 * <ul>
 *   <li>The reader notes every fault with its line and goes on, so an operator sees all faults at once.
 *   <li>The reader takes each value as the text in the file. So {@code 52:54:00:12:34:56} is not a number, and
 *       {@code no} is a word.
 *   <li>The package knows no stack by name. Each stack hands in a {@link Stack}, and any other word is a stack
 *       whose nodes may have any role.
 *   <li>A role in the inventory may be wrong. A node that answers reports its own role, and that role
 *       takes precedence.
 *   <li>The inventory holds no secret. A {@link SecretSource} says where to read one.
 * </ul>
 */
@NullMarked
package io.quiesce.inventory;

import org.jspecify.annotations.NullMarked;

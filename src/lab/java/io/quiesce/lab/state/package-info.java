/** The files in which the lab keeps its state: power, faults, ports, keys and journals. */
@NullMarked
package io.quiesce.lab.state;

import org.jspecify.annotations.NullMarked;

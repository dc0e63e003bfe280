/** Reads and writes of state. */
@NullMarked
package dev.inlay.benchmarks.state;

import org.jspecify.annotations.NullMarked;

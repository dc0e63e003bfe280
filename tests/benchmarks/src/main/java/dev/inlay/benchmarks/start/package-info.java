/** Start time and idle memory. */
@NullMarked
package dev.inlay.benchmarks.start;

import org.jspecify.annotations.NullMarked;

/** Time and memory at the usual size and at ten times it. */
@NullMarked
package dev.inlay.benchmarks.growth;

import org.jspecify.annotations.NullMarked;

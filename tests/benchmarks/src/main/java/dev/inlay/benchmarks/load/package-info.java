/** Generates load, and compares the contenders under it. */
@NullMarked
package dev.inlay.benchmarks.load;

import org.jspecify.annotations.NullMarked;
